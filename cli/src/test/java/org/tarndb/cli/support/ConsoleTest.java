package org.tarndb.cli.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConsoleTest {
    private static String showProgress(boolean terminal) {
        StringWriter output = new StringWriter();
        Console.ProgressBar bar = new Console(new PrintWriter(output), terminal).startProgress("index");
        IntStream.of(40, 30, 100, 99, 100).forEach(bar::update);
        bar.complete(12);
        return output.toString();
    }

    @Test
    void progressNeverMovesBackward() {
        assertEquals(
                List.of("0%", "40%", "99%", "100%"),
                Pattern.compile("\\d+%")
                        .matcher(showProgress(true))
                        .results()
                        .map(match -> match.group())
                        .toList());
    }

    @Test
    void printsOneLineWithoutTerminal() {
        assertEquals("  index              done in 12 ms" + System.lineSeparator(), showProgress(false));
    }
}
