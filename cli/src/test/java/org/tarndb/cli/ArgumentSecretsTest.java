package org.tarndb.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.cli.support.Commands;

class ArgumentSecretsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "server DIR --encryption-key=SECRET",
                "server DIR --password SECRET",
                "sever DIR;encryption_key=SECRET",
                "dump DIR postgresql://tarn:SECRET@localhost/tarn",
                "check DIR;encryption_key=SECRET",
                "backups DIR;encryption_key=SECRET",
                "restore DIR;encryption_key=SECRET DIR-copy",
                "salvage DIR;encryption_key=SECRET DIR-copy",
                "migrate DIR;encryption_key=SECRET --dry-run DIR.sql"
            })
    void errorsShowNoSecret(String arguments, @TempDir Path directory) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        assertNotEquals(
                0,
                Commands.create(new TarnCommand())
                        .setOut(writer)
                        .setErr(writer)
                        .execute(arguments
                                .replace("DIR", directory.resolve("db").toString())
                                .split(" ")));
        assertFalse(output.toString().isEmpty() || output.toString().contains("SECRET"), output::toString);
    }
}
