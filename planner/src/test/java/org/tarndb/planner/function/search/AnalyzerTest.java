package org.tarndb.planner.function.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.RegconfigType;

/** Tests text search without {@code tarn-snowball}, which this module does not depend on. */
class AnalyzerTest {
    private static Analyzer analyzer(String configuration, Runnable poll) {
        return new Analyzer(Configuration.of(RegconfigType.named(configuration)), poll, notice -> {});
    }

    @Test
    void namesMissingArtifact() {
        TarnException e = assertThrows(TarnException.class, () -> analyzer("english", () -> {}));
        assertTrue(e.getMessage().contains("org.tarndb:tarn-snowball"), e::getMessage);
    }

    @Test
    void foldsCaseOfUnicodeLetters() {
        assertEquals(
                "'été':1 'мост':2",
                analyzer("simple", () -> {})
                        .newDocument()
                        .add("ÉTÉ—Мост")
                        .build()
                        .toString());
    }

    @Test
    void stopsInsideDocumentWhenCanceled() {
        AtomicInteger polls = new AtomicInteger();
        Analyzer analyzer = analyzer("simple", () -> {
            if (polls.incrementAndGet() == 1000) {
                throw new CancellationException();
            }
        });
        assertThrows(CancellationException.class, () -> analyzer.newDocument().add("x ".repeat(1000)));
    }
}
