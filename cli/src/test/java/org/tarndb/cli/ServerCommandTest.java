package org.tarndb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.cli.support.Commands;

@Timeout(60)
class ServerCommandTest {
    @ParameterizedTest
    @ValueSource(strings = {"read_only=true", "ISOLATION=serializable", "schema=public", "user=app"})
    void rejectsPropertyThatClientsWouldIgnore(String property) {
        StringWriter errors = new StringWriter();
        assertEquals(
                2,
                Commands.create(new TarnCommand())
                        .setErr(new PrintWriter(errors, true))
                        .execute("server", "mem:;" + property, "--port", "0"));
        assertTrue(errors.toString().contains("does not apply to clients"), errors::toString);
    }
}
