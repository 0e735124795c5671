package org.tarndb.planner.undo;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;

/**
 * The check that an undo may pair the versions of a table's rows by their keys, or may drop a new table. It looks for rows that are gone, which
 * no stage can do. Each call reads only the rows that have been written since the previous one. Not thread-safe.
 */
public final class KeyCheck implements BiConsumer<DatabaseVersion, Cancellation> {
    /** The rows of the migration's result that are checked. */
    enum Scope {
        /** Rejects a later change to the key of a row whose values the undo restores. */
        DAMAGED,
        /** Rejects a key that may or may not belong to a newer row. The script skips those that do. */
        REUSED,
        /** See {@link ParentCheck}. */
        PARENTS,
        /** Rejects any later write to a row that the migration has inserted. */
        INSERTED,
        /** Rejects any later write to a row of the migration's result. */
        ALL,
        /** Rejects any later write to a table that the migration has created. */
        NEW,
        /** Rejects any later write to a table that the migration has put in another's place. */
        SUBSTITUTE
    }

    /** A table with rows. */
    private record Leaf(@Nullable StoredRows before, StoredRows after) {}

    private final UndoneMigration migration;
    private final TableDef root;
    private final Scope scope;
    private final KeyHistory history;
    private final List<Leaf> leaves = new ArrayList<>();

    /** The rows that the previous call has seen. */
    private Map<Long, StoredRows> checked = new HashMap<>();

    /**
     * Creates the check for a table with its partitions.
     *
     * @param name the qualified name after the migration, or before it for {@link Scope#PARENTS}
     * @param selection the name of a {@link Scope}
     * @param histories returns the history of a table after the migration
     */
    public static BiConsumer<DatabaseVersion, Cancellation> of(
            UndoneMigration migration,
            String name,
            String selection,
            Authorizer user,
            Function<TableDef, KeyHistory> histories,
            Cancellation cancellation) {
        Scope scope = Arrays.stream(Scope.values())
                .filter(value -> value.name().equalsIgnoreCase(selection))
                .findFirst()
                .orElseThrow(() -> new TarnException(
                        ErrorCode.INVALID_PARAMETER_VALUE, "unrecognized set of rows \"" + selection + "\""));
        Catalog catalog = scope == Scope.PARENTS ? migration.before() : migration.after();
        TableDef root = UndoneMigration.table(catalog, name);
        catalog.withPartitions(root).forEach(table -> migration.requireReader(table.id(), user));
        return scope == Scope.PARENTS
                ? new ParentCheck(migration, root, histories, cancellation)
                : new KeyCheck(migration, root, scope, histories.apply(root));
    }

    private KeyCheck(UndoneMigration migration, TableDef root, Scope scope, KeyHistory history) {
        this.migration = migration;
        this.root = root;
        this.scope = scope;
        this.history = history;
        for (TableDef table : migration.after().withPartitions(root)) {
            StoredRows migrated = migration.rows(table.id(), true);
            if (migrated != null && !table.isPartitioned()) {
                leaves.add(new Leaf(migration.rows(table.id(), false), migrated));
                checked.put(table.id(), migrated);
            }
        }
    }

    /** Throws OBJECT_NOT_IN_STATE if the writes up to a version make the undo ambiguous. */
    @Override
    public void accept(DatabaseVersion version, Cancellation cancellation) {
        if (scope != Scope.NEW && version.catalog().table(root.id()) == null) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE,
                            migration.refusal(root.describe() + " has been dropped since"))
                    .withDetail("The key changes of a table that has replaced it are unknown.");
        }
        KeyHistory.State keys = history.at(version);
        List<String> rows = switch (scope) {
            case DAMAGED -> keys.moved;
            case REUSED -> history.describe(keys.doubtful);
            default -> findWrites(version, keys.reused, cancellation);
        };
        if (!rows.isEmpty()) {
            throw Conflicts.error(migration.refusal(problem(root, scope)), listed(rows))
                    .withHint(hint(scope));
        }
        if (keys.isIncomplete && (scope == Scope.DAMAGED || scope == Scope.REUSED)) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE,
                            migration.refusal(
                                    "too many keys of " + root.describe() + " have been changed or reused since"))
                    .withDetail("The restore point cannot tell all newer rows from earlier ones.")
                    .withHint("Repair the rows with AS OF CSN. To pair them by their keys anyway, delete the script's"
                            + " checks that name 'damaged' and 'reused'.");
        }
    }

    private static List<String> listed(List<String> rows) {
        return rows.stream().distinct().limit(Conflicts.LISTED_ROWS).toList();
    }

    static String problem(TableDef table, Scope scope) {
        return switch (scope) {
            case DAMAGED ->
                "rows of " + table.describe() + " have got another key since, so their values would not return";
            case REUSED -> "newer rows of " + table.describe() + " may have the keys of earlier ones";
            case PARENTS -> "restored rows of " + table.describe() + " would reference other rows than before";
            case NEW -> table.describe() + " would be dropped, but has been written since";
            case SUBSTITUTE ->
                table.describe() + " has been attached or has taken the place of another, and has been written since";
            default ->
                "the keys of " + table.describe() + " may have been changed, and such rows have been written since";
        };
    }

    /** Returns the ways to resolve a conflict, for the error and for the script's comment. */
    static String hint(Scope scope) {
        String check = "the script's check that names '" + scope.name().toLowerCase(Locale.ROOT) + "'";
        return switch (scope) {
            case DAMAGED ->
                "Give the rows their earlier keys, and run the script again. To leave them as they are, delete " + check
                        + ".";
            case REUSED -> "To treat them as the earlier rows, delete " + check + ".";
            case PARENTS ->
                "To accept the rows that now have these keys, delete " + check
                        + ". To omit the references, also exclude" + " them from the script's INSERT or UPDATE.";
            case NEW ->
                "To discard the writes, delete " + check
                        + ". To keep the table, also rename it instead of dropping it.";
            case SUBSTITUTE -> "To leave the writes in that table, delete " + check + ", and copy them afterward.";
            default ->
                "To pair the rows by their keys anyway, delete " + check
                        + ". If the migration has changed a row's key, the"
                        + " row then returns under its earlier key even if it has been deleted, and an updated row also stays"
                        + " under its later key. Correct these rows afterward.";
        };
    }

    /** @param reused the keys of newer rows, which may equal the migration's rows */
    private List<String> findWrites(DatabaseVersion version, Set<String> reused, Cancellation cancellation) {
        List<String> rows = new ArrayList<>();
        for (String name : reused) {
            byte[] key = KeyHistory.rowKey(name);
            for (Leaf leaf : Lists.filter(leaves, leaf -> leaf.after.table().id() == KeyHistory.tableId(name))) {
                byte[] migrated = Objects.requireNonNull(leaf.after.get(key));
                if (isChecked(leaf, key)) {
                    rows.add(leaf.after.describe(migrated));
                }
            }
        }
        Map<Long, StoredRows> current = new HashMap<>(checked);
        for (Leaf leaf : leaves) {
            long id = leaf.after.table().id();
            TableDef table = version.catalog().table(id);
            TableVersion data = version.table(id);
            if (table == null || data == null) {
                continue;
            }
            StoredRows now = new StoredRows(table, data);
            DiffCursor<byte[]> change = now.changesSince(Objects.requireNonNull(current.put(id, now)), cancellation);
            while (rows.size() < Conflicts.LISTED_ROWS && change.next()) {
                cancellation.throwIfCancelled();
                byte[] migrated = leaf.after.get(change.key());
                byte[] row = change.after();
                if (migrated == null) {
                    if ((scope == Scope.NEW || scope == Scope.SUBSTITUTE) && row != null) {
                        rows.add(now.describe(row));
                    }
                } else if ((row == null || leaf.after.differs(migrated, now, row)) && isChecked(leaf, change.key())) {
                    rows.add(row == null ? leaf.after.describe(migrated) : now.describe(row));
                }
            }
        }
        checked = rows.isEmpty() ? current : checked;
        return rows;
    }

    private boolean isChecked(Leaf leaf, byte[] key) {
        return scope != Scope.INSERTED || leaf.before == null || leaf.before.get(key) == null;
    }
}
