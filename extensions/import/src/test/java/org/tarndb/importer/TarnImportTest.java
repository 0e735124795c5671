package org.tarndb.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TarnImportTest extends ImportFixture {
    private String source;

    @BeforeEach
    void createSource() throws SQLException {
        source = directory.resolve("app.db").toString();
        execute("jdbc:sqlite:" + source, "CREATE TABLE a (n INT); CREATE TABLE b (n INT); INSERT INTO b VALUES (1)");
    }

    private String failure(TarnImport task) {
        return assertThrows(SQLException.class, () -> task.into(target())).getSQLState();
    }

    @Test
    void acceptsOnlyMissingOrEmptyTarget() throws Exception {
        Files.createDirectory(Path.of(target()));
        assertImports(source);
        assertEquals("42P04", failure(TarnImport.from(source)));
        assertEquals("1", query("TABLE b"));
    }

    @Test
    void cancellationAndInterruptionLeaveNothing() throws Exception {
        TarnImport task = TarnImport.from(source);
        assertEquals("57014", failure(task.progress(message -> task.cancel())));
        assertEquals(
                "57014",
                failure(TarnImport.from(source)
                        .progress(message -> Thread.currentThread().interrupt())));
        assertTrue(Thread.interrupted());
        assertEquals(List.of("app.db"), files());
    }

    @Test
    void removesRemainsOfKilledImportButNotOfRunningOne() throws Exception {
        Files.writeString(
                Files.createDirectories(Path.of(target() + ".tarn-import", "database"))
                        .resolve("half"),
                "");
        TarnImport.from(source)
                .progress(message -> {
                    assertFalse(Files.exists(Path.of(target())));
                    assertEquals("08001", failure(TarnImport.from(source)));
                })
                .into(target());
        assertEquals(List.of("app.db", "copy"), files());
        assertEquals("1", query("TABLE b"));
    }

    @Test
    @Tag("slow")
    void appliesPropertiesOfTarget() throws Exception {
        String url = "jdbc:tarn:" + directory.resolve("new/copy");
        TarnImport.from(source).property("encryption_key", "a long passphrase").into(url + ";keep_open=true");
        assertEquals(
                "28000",
                assertThrows(SQLException.class, () -> execute(url, "DELETE FROM b"))
                        .getSQLState());
        execute(url + ";encryption_key=a long passphrase", "DELETE FROM b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DIR/missing;PASSWORD=SECRET",
                "jdbc:sqlite:DIR/missing",
                "jdbc:h2:DIR/missing;USER=a;PASSWORD=SECRET",
                "jdbc:h2:relative;PASSWORD=SECRET",
                "jdbc:mysql://a:SECRET@127.0.0.1/db",
                "postgresql://a:SECRET%zz@127.0.0.1:port/db",
                "postgresql://a:x/@SECRET@127.0.0.1:port/db",
                "jdbc:postgresql://127.0.0.1:port/db?password=SECRET&sslpassword=SECRET"
            })
    void invalidSourceCreatesNothingAndShowsNoPassword(String name) throws Exception {
        TarnImport task = TarnImport.from(name.replace("DIR", directory.toString()));
        for (Throwable e = assertThrows(SQLException.class, () -> task.into(target())); e != null; e = e.getCause()) {
            assertFalse(e.toString().contains("SECRET"), e.toString());
        }
        assertEquals(List.of("app.db"), files());
    }
}
