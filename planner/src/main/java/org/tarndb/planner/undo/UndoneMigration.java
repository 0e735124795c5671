package org.tarndb.planner.undo;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.command.ddl.DdlGenerator;
import org.tarndb.planner.command.ddl.DdlScript;
import org.tarndb.planner.command.ddl.Definition;
import org.tarndb.planner.function.SessionCatalog;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.RestorePoint;
import org.tarndb.storage.catalog.RowSecurity;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.Database;
import org.tarndb.txn.capture.MigrationLog;
import org.tarndb.txn.ddl.MigrationEntry;
import org.tarndb.txn.shared.RestorePoints;

/**
 * A committed migration with its restore point. The caller must hold a pin while it reads rows.
 *
 * @param version a confirmed version that has the restore point
 */
public record UndoneMigration(MigrationEntry entry, RestorePoint point, DatabaseVersion version) {
    private static final Set<String> TOOL_TABLES =
            Set.of("flyway_schema_history", "databasechangelog", "databasechangeloglock");

    private static final Pattern NO_CHANGE =
            Pattern.compile("(BEGIN|START|SET|RESET|SHOW|SELECT|COMMIT)\\b", Pattern.CASE_INSENSITIVE);

    /** Returns a migration, or the last committed one for null. Throws unless it has a restore point. */
    public static UndoneMigration find(Database database, @Nullable Long id) {
        MigrationEntry entry = id == null
                ? database.migrations().lastCommitted()
                : database.migrations().entries().stream()
                        .filter(other -> other.id() == id)
                        .findFirst()
                        .orElse(null);
        if (entry == null) {
            throw new TarnException(
                    ErrorCode.UNDEFINED_OBJECT,
                    id == null ? "no migration has been committed" : "migration " + id + " does not exist");
        }
        if (entry.outcome() != MigrationEntry.Outcome.COMMITTED) {
            throw new TarnException(ErrorCode.OBJECT_NOT_IN_STATE, "migration " + entry.id() + " has not committed");
        }
        DatabaseVersion version = database.confirmedVersion();
        for (RestorePoint point : database.migrations().restorePoints(version.catalog())) {
            if (point.migrationId() == entry.id()) {
                RestorePoints.requireProviders(point.before());
                RestorePoints.requireProviders(point.after());
                return new UndoneMigration(entry, point, version);
            }
        }
        throw noRestorePoint(entry.id());
    }

    private static TarnException noRestorePoint(long id) {
        return new TarnException(ErrorCode.VERSION_NOT_AVAILABLE, "migration " + id + " has no restore point")
                .withDetail("It has changed nothing, or its restore point has expired, was purged or was too large.");
    }

    /** Visits each later migration that is undone, with its undo, if both have their restore points. */
    void forEachLaterUndo(BiConsumer<UndoneMigration, UndoneMigration> action) {
        List<MigrationEntry> entries = MigrationLog.entries(version);
        for (MigrationEntry candidate : entries) {
            UndoneMigration later = candidate.csn() > entry.csn() ? other(candidate) : null;
            long undoId = later == null ? 0 : undoInEffect(entries, candidate);
            for (MigrationEntry found : Lists.filter(entries, other -> other.id() == undoId)) {
                UndoneMigration undo = other(found);
                if (later != null && undo != null) {
                    action.accept(later, undo);
                }
            }
        }
    }

    /** Returns another migration, or null if it has no restore point. */
    private @Nullable UndoneMigration other(MigrationEntry other) {
        RestorePoint found = pointOf(other.id(), version);
        return found == null ? null : new UndoneMigration(other, found, version);
    }

    /** Returns the restore point with the key logs of a later version. Throws if it has been released. */
    RestorePoint pointIn(DatabaseVersion later) {
        RestorePoint found = pointOf(entry.id(), later);
        if (found == null) {
            throw noRestorePoint(entry.id());
        }
        return found;
    }

    private static @Nullable RestorePoint pointOf(long id, DatabaseVersion version) {
        return version.catalog().restorePoints().stream()
                .filter(point -> point.migrationId() == id)
                .findFirst()
                .orElse(null);
    }

    /** Returns the table with a qualified name, as a script spells it, in the catalog before or after a migration. */
    static TableDef table(Catalog catalog, String name) {
        return catalog.tables().stream()
                .filter(table -> DdlGenerator.name(table).equals(name))
                .findFirst()
                .orElseThrow(() -> new TarnException(
                        ErrorCode.UNDEFINED_TABLE, "table " + name + " did not exist at the time of the migration"));
    }

    Catalog before() {
        return point.before();
    }

    Catalog after() {
        return point.after();
    }

    /** Returns the rows of a table before or after the migration, or null if it had none or they are unaffected. */
    @Nullable
    StoredRows rows(long tableId, boolean isAfter) {
        TableDef definition = (isAfter ? after() : before()).table(tableId);
        for (RestorePoint.Table table : point.tables()) {
            if (table.id() == tableId && definition != null && !isToolHistory(tableId)) {
                return new StoredRows(
                        definition,
                        Objects.requireNonNullElse(
                                version.table(isAfter ? table.afterId() : table.beforeId()), TableVersion.empty()));
            }
        }
        return null;
    }

    /** Returns the message that the migration cannot be undone. */
    String refusal(String problem) {
        return "cannot undo migration " + entry.id() + ": " + problem;
    }

    /** Returns a table or a partition by its qualified name after the migration, if a user may read all its rows. */
    public TableDef readableLeaf(String name, Authorizer user) {
        TableDef table = table(after(), name);
        requireReader(table.id(), user);
        if (table.isPartitioned()) {
            throw new TarnException(ErrorCode.WRONG_OBJECT_TYPE, table.describe() + " is partitioned")
                    .withHint("Name one of its partitions.");
        }
        return table;
    }

    /** Throws INSUFFICIENT_PRIVILEGE unless a user may read all rows of a table. */
    void requireReader(long tableId, Authorizer user) {
        Catalog catalog = newestWith(tableId, user);
        if (user.isAdministrator() || !(catalog.object(tableId) instanceof TableDef table)) {
            return;
        }
        if (catalog != user.catalog()) {
            requireOwner(tableId, user);
            if (RowSecurity.of(table).enabled()) {
                throw denied("The dropped " + table.describe() + " had row-level security.")
                        .withHint("Run the undo as an administrator.");
            }
        } else if (!user.has(table, Privilege.SELECT)) {
            throw Authorizer.denied(table);
        } else if (!user.canReadAll(table)) {
            throw denied("The undo must read all rows of " + table.describe() + ", but row-level security applies.")
                    .withHint("Run the undo as an administrator, or as an owner with BYPASSRLS.");
        }
    }

    /** Throws INSUFFICIENT_PRIVILEGE unless a user owns an object. The error names no dropped object. */
    void requireOwner(long id, Authorizer user) {
        Catalog catalog = newestWith(id, user);
        SchemaObject object = Objects.requireNonNull(catalog.object(id));
        requireOwner(catalog.ownerOf(object), catalog == user.catalog() ? object.describe() : null, user);
    }

    /** Acts like {@link #requireOwner(long, Authorizer)} for a schema. */
    void requireOwner(ObjectAddress schema, Authorizer user) {
        boolean exists = user.catalog().contains(schema);
        Catalog catalog = exists ? user.catalog() : after().contains(schema) ? after() : before();
        requireOwner(catalog.access().acl(schema).owner(), exists ? "schema " + schema.name() : null, user);
    }

    private void requireOwner(long ownerId, @Nullable String name, Authorizer user) {
        if (!user.inherits(ownerId)) {
            throw name == null
                    ? denied("It has affected a dropped object of another owner.")
                    : new TarnException(ErrorCode.INSUFFICIENT_PRIVILEGE, "must be owner of " + name);
        }
    }

    private TarnException denied(String detail) {
        return new TarnException(ErrorCode.INSUFFICIENT_PRIVILEGE, "permission denied to undo migration " + entry.id())
                .withDetail(detail);
    }

    private Catalog newestWith(long id, Authorizer user) {
        return user.catalog().object(id) != null ? user.catalog() : after().object(id) != null ? after() : before();
    }

    /** Returns whether a tool lists its migrations in a table. Without its row, the tool would run this one again. */
    boolean isToolHistory(long tableId) {
        return before().object(tableId) != null
                && after().object(tableId) instanceof TableDef table
                && TOOL_TABLES.contains(table.name().name());
    }

    /** Returns the FROM item that reads a table before the migration, as {@code b}. */
    String beforeItem(long tableId) {
        return DdlGenerator.name(before().requireTable(tableId)) + " AS OF CSN " + (point.csn() - 1) + " b";
    }

    /** Returns the FROM item that reads a table after the migration, as {@code a}. */
    String afterItem(long tableId) {
        return DdlGenerator.name(after().requireTable(tableId)) + " AS OF CSN " + point.csn() + " a";
    }

    /** Returns the last position of a sequence that the migration has dropped, or null. */
    @Nullable
    SequencePosition position(SequenceDef sequence) {
        return entry.sequences().get(sequence.id());
    }

    /** Returns the start of the migration's first statement that changes something, if the user may see it. */
    Optional<String> summary(Authorizer user) {
        return entry.origin().statements().stream()
                .filter(sql ->
                        user.isAdministrator() || user.inherits(entry.origin().userId()))
                .map(sql -> sql.replaceAll("(?m)^\\s*--.*", "")
                        .replaceAll("\\s+", " ")
                        .strip())
                .filter(sql -> !NO_CHANGE.matcher(sql).lookingAt())
                .map(sql -> StoredRows.abbreviate(sql, 70))
                .findFirst();
    }

    /** Returns those of some objects, given by their {@linkplain #label labels}, that have been altered since. */
    List<String> altered(Collection<String> objects, Catalog current, SessionCatalog session) {
        Map<String, Set<String>> migrated = dump(after(), session);
        Map<String, Set<String>> now = dump(current, session);
        Set<String> replaced = after().tables().stream()
                .filter(table -> current.object(table.id()) == null)
                .map(TableDef::describe)
                .collect(Collectors.toSet());
        return objects.stream()
                .filter(object -> replaced.contains(object) || !Objects.equals(migrated.get(object), now.get(object)))
                .toList();
    }

    /** Throws OBJECT_NOT_IN_STATE if any of some objects has been altered since. */
    public void requireUnaltered(List<String> objects, Catalog current, SessionCatalog session) {
        requireUnaltered(altered(objects, current, session));
    }

    private void requireUnaltered(List<String> altered) {
        if (!altered.isEmpty()) {
            throw new TarnException(
                    ErrorCode.OBJECT_NOT_IN_STATE,
                    refusal("the definition or the privileges of " + String.join(", ", altered)
                            + " have changed since"));
        }
    }

    /** Throws OBJECT_NOT_IN_STATE if a later migration that is not undone has undone this one or affected its tables. */
    public void requireLast(Database database, Catalog current) {
        List<MigrationEntry> entries = database.migrations().entries();
        long undoId = undoInEffect(entries, entry); // That undo may have lost its restore point.
        if (undoId != 0) {
            throw new TarnException(
                    ErrorCode.OBJECT_NOT_IN_STATE, refusal("migration " + undoId + " has already undone it"));
        }
        requireNoLaterWrites(entries, current);
        for (TableDef table : after().tables()) {
            TableDef now = current.table(table.id());
            if (now != null && table.isPartitioned() && !table.equals(before().table(table.id()))) {
                List<Long> known = Lists.map(after().withPartitions(table), TableDef::id);
                requireKnown(table, Lists.allMatch(current.withPartitions(now), part -> known.contains(part.id())));
            }
            if (now != null && point.tableIds().contains(table.id())) { // A newer foreign key could cascade.
                Function<ForeignKeyReference, String> name =
                        key -> key.table().id() + " " + key.key().name();
                List<String> known = Lists.map(after().referencesToRowsOf(table), name);
                current.referencesToRowsOf(now).stream()
                        .filter(key -> key.key().isActive()) // The undo may be building one itself.
                        .forEach(key -> requireKnown(key.table(), known.contains(name.apply(key))));
            }
        }
    }

    /** Returns the ID of a migration that has undone another and has not been undone itself, or 0. */
    private static long undoInEffect(List<MigrationEntry> entries, MigrationEntry undone) {
        return entries.stream()
                .filter(other -> other.csn() > undone.csn()
                        && !other.isEmpty()
                        && other.undoneId() == undone.id()
                        && undoInEffect(entries, other) == 0)
                .mapToLong(MigrationEntry::id)
                .findFirst()
                .orElse(0);
    }

    private void requireKnown(TableDef table, boolean isKnown) {
        requireUnaltered(isKnown ? List.of() : List.of(table.describe()));
    }

    private void requireNoLaterWrites(List<MigrationEntry> entries, Catalog current) {
        Deque<RestorePoint> inEffect = new ArrayDeque<>();
        for (RestorePoint other : current.restorePoints()) {
            List<Long> shared = Lists.filter(other.tableIds(), this::affects);
            if (other.csn() <= point.csn()) {
                continue;
            }
            long undoneId = undoneBy(entries, other.migrationId());
            RestorePoint last = inEffect.peek();
            // An undo gives another hidden ID to a row that it inserts again, and another ID to a table that it
            // creates.
            if (last != null
                    && last.migrationId() == undoneId
                    && Lists.allMatch(
                            shared,
                            id -> current.table(id) == null
                                    || current.requireTable(id).hasPrimaryKey())
                    && (!shared.isEmpty()
                            || Lists.allMatch(
                                    Lists.filter(last.tableIds(), this::affects), id -> current.table(id) != null))) {
                inEffect.pop();
            } else if (!shared.isEmpty() && !isWithoutRows(current, undoneId)) {
                inEffect.push(other);
            }
        }
        if (!inEffect.isEmpty()) {
            RestorePoint later = inEffect.getFirst();
            // Such a table's rows have other IDs after an undo.
            boolean isUndone = undoneBy(entries, later.migrationId()) != 0
                    ? inEffect.stream().anyMatch(other -> other.migrationId() == undoneBy(entries, later.migrationId()))
                    : entries.stream()
                            .anyMatch(other -> other.id() == later.migrationId() && undoInEffect(entries, other) != 0);
            throw isUndone
                    ? new TarnException(
                                    ErrorCode.OBJECT_NOT_IN_STATE,
                                    refusal(
                                            "the undo of a later migration may not have restored the identity of the rows"))
                            .withDetail(
                                    "That migration has dropped one of the tables or written one without a primary key, or its undo has lost its restore point.")
                            .withHint("Repair the rows with AS OF CSN " + (point.csn() - 1) + ".")
                    : new TarnException(
                                    ErrorCode.OBJECT_NOT_IN_STATE,
                                    refusal("the later migration " + later.migrationId()
                                            + " has changed the same tables"))
                            .withHint(
                                    undoneBy(entries, later.migrationId()) == 0
                                            ? "Undo that migration first. If it has changed no value, purge its restore point."
                                            : "That migration is itself an undo. Repair the rows with AS OF CSN "
                                                    + (point.csn() - 1) + ".");
        }
    }

    private boolean affects(long tableId) {
        return !isToolHistory(tableId)
                && (point.tableIds().contains(tableId)
                        || !Objects.equals(before().table(tableId), after().table(tableId)));
    }

    /** Returns whether a later migration has only altered these tables, so that its undo has changed no value. */
    private boolean isWithoutRows(Catalog current, long id) {
        return current.restorePoints().stream()
                .anyMatch(other -> other.migrationId() == id
                        && other.csn() > point.csn()
                        && Lists.noneMatch(other.tableIds(), this::affects));
    }

    /** Returns the ID of the migration that a migration has undone, or 0. */
    private static long undoneBy(List<MigrationEntry> entries, long id) {
        return entries.stream()
                .filter(other -> other.id() == id)
                .mapToLong(MigrationEntry::undoneId)
                .findFirst()
                .orElse(0);
    }

    /**
     * Compares the dump of the session's catalog with the merge of three others. It must have each statement that the
     * migration has removed, and each that all three have. It may have a new statement only for a newer object.
     *
     * @param committed the catalog without the transaction's changes
     */
    public void verify(Catalog committed, SessionCatalog session) {
        Map<String, Set<String>> before = dump(before(), session);
        Set<String> earlier = statements(before);
        Set<String> migrated = statements(dump(after(), session));
        Set<String> current = statements(dump(committed, session));
        Map<String, Set<String>> result = dump(session.catalog(), session);
        Set<String> actual = statements(result);
        before.forEach((object, statements) -> statements.forEach(sql -> requireRestored(
                object,
                "It lacks: " + sql,
                actual.contains(sql) || (migrated.contains(sql) && !current.contains(sql)))));
        result.forEach((object, statements) -> statements.forEach(sql -> requireRestored(
                object,
                "It leaves: " + sql,
                earlier.contains(sql)
                        || !(migrated.contains(sql) || (before.containsKey(object) && !current.contains(sql))))));
    }

    private void requireRestored(String object, String detail, boolean isRestored) {
        if (!isRestored) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "the undo of migration " + entry.id() + " does not restore the definition of " + object)
                    .withDetail(detail)
                    .withHint("Add the missing statements to the script, or remove the call of tarn_undo_verify.");
        }
    }

    private static Set<String> statements(Map<String, Set<String>> dump) {
        Set<String> all = new HashSet<>();
        dump.values().forEach(all::addAll);
        return all;
    }

    /** Returns the statements that define each object, by its {@linkplain #label label}. */
    static Map<String, Set<String>> dump(Catalog catalog, SessionCatalog session) {
        return DdlScript.definitions(new DdlGenerator(catalog, session), object -> true).stream()
                .filter(definition -> definition.kind() != Definition.Kind.ROWS)
                .collect(Collectors.groupingBy(
                        definition -> label(catalog, definition.subject()),
                        // Until its commit, a migration's index on a partitioned table counts as unfinished.
                        Collectors.mapping(
                                definition -> definition.sql().replaceFirst(" ONLINE NOWAIT\\z", ""),
                                Collectors.toSet())));
    }

    /** Returns the kind and name of a schema, or of the object that an address belongs to. */
    static String label(Catalog catalog, ObjectAddress address) {
        return address.id() == 0
                ? "schema \"" + address.name() + "\""
                : catalog.containerOf(address).describe();
    }
}
