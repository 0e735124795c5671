package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the properties {@code allowed_locations}, {@code read_only} and {@code create}. */
class SafeDefaultsTest {
    @TempDir
    Path directory;

    private static Connection connect(String address) throws SQLException {
        return DriverManager.getConnection("jdbc:tarn:" + address);
    }

    private void backUp(Connection connection, String path) throws SQLException {
        Sql.column(connection, "BACKUP TO '" + directory + "/" + path + "'");
    }

    @Test
    void deniesBackupByDefault() throws SQLException {
        try (Connection connection = connect("mem:")) {
            assertTrue(Sql.assertState("42501", () -> backUp(connection, "b"))
                    .toString()
                    .contains("allowed_locations"));
        }
        assertFalse(Files.exists(directory.resolve("b")));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "requires symbolic links")
    void resolvesDotsAndLinks() throws IOException, SQLException {
        Path outside = Files.createDirectory(directory.resolve("inside-not"));
        Path inside = Files.createDirectory(directory.resolve("inside"));
        Files.createSymbolicLink(inside.resolve("link"), outside);
        Files.createSymbolicLink(inside.resolve("dangling"), outside.resolve("new"));
        Files.createSymbolicLink(inside.resolve("loop"), inside.resolve("loop"));
        Files.createSymbolicLink(Files.createDirectory(inside.resolve("trap")).resolve("checkpoint"), outside);
        Path alias = Files.createSymbolicLink(directory.resolve("alias"), inside);
        try (Connection connection = connect("mem:;allowed_locations=" + alias.toUri())) {
            for (String path : List.of("../inside-not", "link", "link/b", "dangling", "loop/b", "trap")) {
                Sql.assertState("42501", () -> backUp(connection, "inside/" + path));
            }
            backUp(connection, "inside/link/../a");
            backUp(connection, "alias/b");
        }
        assertTrue(Files.exists(inside.resolve("a")) && Files.exists(inside.resolve("b")));
        Files.delete(outside); // Fails if a backup wrote to this directory.
    }

    @Test
    void alwaysDeniesDatabaseDirectory() throws SQLException {
        try (Connection connection = connect(directory + ";allowed_locations=*")) {
            Sql.assertState("42501", () -> backUp(connection, "journal/b"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "?password=hunter2",
                ";password=a;hunter2",
                ";allowed_locations=s3://key:hunter2@bucket",
                ";allowed_locations=/data/*",
                ";allowed_locations=s3://bucket/a/../b",
                ";allowed_locations=jdbc:h2:x",
                ";object_store.name=hunter2",
                ";manifest_store.m=hunter2;manifest_store.M=other"
            })
    void rejectsInvalidPropertiesWithoutRevealingSecrets(String properties) {
        assertFalse(Sql.assertState("08001", () -> connect("mem:" + properties))
                .toString()
                .contains("hunter2"));
    }

    @Test
    void sqlCannotMakeReadOnlyConnectionWritable() throws SQLException {
        try (Connection connection = connect("mem:;read_only=true;allowed_locations=*")) {
            Sql.run(connection, "SET transaction_read_only = DEFAULT");
            for (String sql : List.of(
                    "SET transaction_read_only = off",
                    "SET SESSION CHARACTERISTICS AS TRANSACTION READ WRITE",
                    "SET TRANSACTION READ WRITE",
                    "START TRANSACTION READ WRITE",
                    "SHUTDOWN")) {
                Sql.assertState("25006", () -> Sql.run(connection, sql));
            }
            Sql.assertState("25006", () -> backUp(connection, "b"));
            connection.setReadOnly(false);
            backUp(connection, "b");
        }
    }

    @Test
    void createFalseOpensOnlyExistingDatabase() throws IOException, SQLException {
        Path empty = Files.createDirectory(directory.resolve("empty"));
        for (Object address : List.of(empty, empty.resolve("typo"), "mem:", "mem:never_created")) {
            assertTrue(Sql.assertState("08001", () -> connect(address + ";create=false"))
                    .toString()
                    .contains("does not exist"));
        }
        Files.delete(empty); // Fails if a connection attempt created files.
        for (String address : List.of(directory.toString(), "mem:created_once")) {
            connect(address).close();
            try (Connection connection = connect(address + ";create=false")) {
                Sql.run(connection, "SHUTDOWN");
            }
        }
    }
}
