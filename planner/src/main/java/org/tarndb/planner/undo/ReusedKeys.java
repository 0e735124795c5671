package org.tarndb.planner.undo;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.function.Arguments;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.KeyPart;
import org.tarndb.storage.version.DatabaseVersion;

/** The primary keys of a table that newer rows have taken since a migration, for {@code tarn_undo_is_reused}. */
public record ReusedKeys(Set<ByteBuffer> keys, KeyCodec codec) {
    /** The position of the key among the function's arguments. */
    private static final int KEY = 2;

    /** Returns the keys that a version's log has for the table of a call. The caller must hold a pin. */
    public static ReusedKeys of(UndoneMigration migration, DatabaseVersion version, Authorizer user, Arguments call) {
        TableDef table = UndoneMigration.table(migration.after(), call.text(1));
        migration.requireReader(table.id(), user);
        List<TableDef> levels = migration.after().withAncestors(table);
        KeyHistory history = new KeyHistory(
                migration, levels.get(levels.size() - 1), call.context().cancellation());
        List<Integer> parts = Lists.range(call.count() - KEY);
        return new ReusedKeys(
                history.at(version).reused.stream()
                        .filter(key -> KeyHistory.tableId(key) == table.id())
                        .map(key -> ByteBuffer.wrap(KeyHistory.rowKey(key)))
                        .collect(Collectors.toSet()),
                KeyCodec.of(Lists.map(parts, part -> new KeyPart(call.type(KEY + part), false, false, false)), parts));
    }

    public boolean contains(Arguments call) {
        return !keys.isEmpty()
                && keys.contains(ByteBuffer.wrap(codec.encode(Arrays.copyOfRange(call.toArray(), KEY, call.count()))));
    }
}
