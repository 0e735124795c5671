package org.tarndb.planner.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tarndb.parser.ast.statement.TransactionModeList.IsolationLevel;
import org.tarndb.planner.api.ConnectionSettings;
import org.tarndb.storage.journal.SyncPolicy;
import org.tarndb.txn.DatabaseOptions;

class ParsedSettingsTest {
    private static ParsedSettings parse(String address) {
        return ParsedSettings.of(ConnectionSettings.of(address));
    }

    @Test
    void parsesEveryAddressForm() {
        assertNull(parse("mem:").directory());
        assertNull(parse("mem:Shop").directory());
        for (String path : List.of("/var/lib/shop", "data/shop", "./mem:x")) {
            assertEquals(Path.of(path), parse(path).directory());
        }
    }

    @Test
    void expandsTildeToHomeDirectory() {
        assertEquals(
                Path.of(System.getProperty("user.home"), "shop"),
                parse("~/shop").directory());
    }

    @Test
    void defaultsMatchDatabaseDefaults() {
        ParsedSettings settings = parse("mem:");
        assertEquals(DatabaseOptions.defaults(), settings.options());
        assertEquals(IsolationLevel.READ_COMMITTED, settings.isolation());
        assertNull(settings.schema());
        assertFalse(settings.readOnly());
        assertFalse(settings.keepOpen());
    }

    @Test
    void parsesSyncOff() {
        ParsedSettings settings =
                ParsedSettings.of(ConnectionSettings.of("mem:").with("sync", "off"));
        assertEquals(SyncPolicy.OFF, settings.options().sync());
    }

    @Test
    void parsesPropertyValues() {
        ParsedSettings settings = ParsedSettings.of(ConnectionSettings.of("/d")
                .with("Sync", "Interval")
                .with("sync_interval", "250ms")
                .with("lock_timeout", "2min")
                .with("checkpoint_size", "8MB")
                .with("memory_limit", "512MB")
                .with("isolation", "REPEATABLE_READ")
                .with("schema", "Sales")
                .with("read_only", "true")
                .with("keep_open", "true"));
        assertEquals(
                DatabaseOptions.defaults()
                        .withSync(SyncPolicy.interval(Duration.ofMillis(250).toNanos()))
                        .withLockTimeout(Duration.ofMinutes(2))
                        .withCheckpointJournalBytes(8 * 1024 * 1024)
                        .withMemoryLimitBytes(512L << 20),
                settings.options());
        assertEquals(IsolationLevel.REPEATABLE_READ, settings.isolation());
        assertEquals("sales", settings.schema());
        assertTrue(settings.readOnly());
        assertTrue(settings.keepOpen());
    }
}
