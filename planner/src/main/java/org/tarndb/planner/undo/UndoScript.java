package org.tarndb.planner.undo;

import static org.tarndb.parser.Identifiers.quote;
import static org.tarndb.parser.print.SqlPrinter.quoteLiteral;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tarndb.planner.catalog.LargeObjectTables;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.command.ddl.AccessScript;
import org.tarndb.planner.command.ddl.DdlGenerator;
import org.tarndb.planner.command.ddl.DdlScript;
import org.tarndb.planner.command.ddl.Definition;
import org.tarndb.planner.command.ddl.Definition.Kind;
import org.tarndb.planner.function.SessionCatalog;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CompositeTypeDef;
import org.tarndb.storage.catalog.Dependency;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.Substitutes;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;

/**
 * The script that reverses a migration. It compares the dumps before and after the migration, drops what only the later
 * one has, and runs the statements of the earlier one that are then missing. Not thread-safe.
 */
public final class UndoScript {
    private final UndoneMigration migration;
    private final Catalog before;
    private final Catalog after;
    private final Authorizer user;
    private final SessionCatalog session;
    private final DdlGenerator earlierDdl;
    private final DdlGenerator laterDdl;
    private final Renames renames;
    private final Drops drops;
    private final Substitutes substitutes;
    private final Script script = new Script();
    private final RowMerge merge;
    private final SequenceUndo sequences;

    /** The tables that exist before and after the migration, by ID. */
    private final Map<Long, TableUndo> tables = new LinkedHashMap<>();
    /** The statements that only the later dump has. */
    private final List<Definition> surplus = new ArrayList<>();
    /** The statements of the earlier dump that the script has yet to add. */
    private final Set<Definition> missing = new LinkedHashSet<>();
    /** The objects that have statements in the later dump. Any other is created and dropped with one of these. */
    private final Set<ObjectAddress> dumped = new HashSet<>();
    /** The IDs of the objects that the script changes. */
    private final Set<Long> affected = new TreeSet<>();

    /** The IDs of the tables whose columns and rows have been restored. */
    private final Set<Long> restored = new HashSet<>();

    private UndoScript(UndoneMigration migration, Authorizer user, SessionCatalog session) {
        this.migration = migration;
        this.before = migration.before();
        this.after = migration.after();
        this.user = user;
        this.session = session;
        this.earlierDdl = new DdlGenerator(before, session);
        this.laterDdl = new DdlGenerator(after, session);
        this.renames = new Renames(before, after, session);
        this.substitutes = new Substitutes(before, after);
        this.drops = new Drops(
                after, address -> !before.contains(address), id -> before.object(id) != null && !followsParent(id));
        this.sequences = new SequenceUndo(migration, script);
        this.merge = new RowMerge(
                migration,
                script,
                column -> column.typeAddresses().stream()
                        .anyMatch(type -> !isKept(type.id())
                                && !(before.object(type.id()) instanceof DomainDef
                                        && !Values.isUserDefined(column.type()))));
    }

    /**
     * Returns the script. The caller must hold a pin.
     *
     * @param user the user, with the current catalog
     * @throws TarnException INSUFFICIENT_PRIVILEGE unless the user may alter the objects and read all their rows
     */
    public static String of(
            UndoneMigration migration, Authorizer user, SessionCatalog session, Cancellation cancellation) {
        return authorized(migration, user, session, cancellation).write();
    }

    /**
     * Throws INSUFFICIENT_PRIVILEGE unless a user may change the definitions that the script changes, and read its
     * tables. Reads no rows.
     */
    public static void authorize(UndoneMigration migration, Authorizer user, SessionCatalog session) {
        if (!user.isAdministrator()) {
            UndoneMigration withoutRows =
                    new UndoneMigration(migration.entry(), migration.point(), DatabaseVersion.empty());
            UndoScript unused = authorized(withoutRows, user, session, Cancellation.never());
        }
    }

    private static UndoScript authorized(
            UndoneMigration migration, Authorizer user, SessionCatalog session, Cancellation cancellation) {
        UndoScript undo = new UndoScript(migration, user, session);
        migration.point().tableIds().forEach(id -> migration.requireReader(id, user)); // Before any row is read
        undo.plan(cancellation);
        undo.requirePrivileges();
        return undo;
    }

    private boolean isKept(long id) {
        SchemaObject object = after.object(id);
        return object != null && before.object(id) != null && !drops.contains(ObjectAddress.of(object));
    }

    private void plan(Cancellation cancellation) {
        DdlGenerator renamedDdl = new DdlGenerator(renames.catalog(), session);
        Predicate<SchemaObject> isInBoth =
                object -> before.object(object.id()) != null && after.object(object.id()) != null;
        List<Definition> earlier = DdlScript.definitions(earlierDdl, isInBoth);
        List<Definition> later = Lists.filter(
                DdlScript.definitions(renamedDdl, isInBoth), definition -> after.contains(definition.subject()));
        Set<String> earlierKeys = new HashSet<>(Lists.map(earlier, definition -> keyOf(before, definition)));
        later.forEach(definition -> dumped.add(definition.subject()));
        surplus.addAll(Lists.filter(later, definition -> !earlierKeys.contains(keyOf(after, definition))));
        for (Definition definition : surplus) { // Tables come first, because they take their sequences with them.
            if (definition.subject().kind() == ObjectKind.TABLE
                    && !before.contains(definition.subject())
                    && !isPartitionOfNewTable(definition.subject())) {
                drops.add(definition.subject());
            }
        }
        for (TableDef old : before.tables()) {
            if (old.kind() == ObjectKind.TABLE && dumped.contains(ObjectAddress.of(old))) {
                RowChanges rows = new RowChanges(old, after.requireTable(old.id()), migration, cancellation);
                TableUndo table = new TableUndo(rows, renames.catalog().requireTable(old.id()), drops, substitutes);
                tables.put(old.id(), table);
                table.planDrops(after.referencesToRowsOf(rows.after), earlierDdl, renamedDdl);
            }
        }
        tables.values().forEach(table -> dropEarlyReferences(table.rows.before));
        Stream.concat(
                        surplus.stream().filter(definition -> isParentFirst(definition.subject())),
                        surplus.stream().filter(definition -> !isParentFirst(definition.subject())))
                .filter(this::needsDrop)
                .forEach(definition -> drops.add(definition.subject()));
        Set<String> kept = new HashSet<>();
        later.stream()
                .filter(definition -> !drops.contains(definition.subject()))
                .forEach(definition -> kept.add(keyOf(after, definition)));
        earlier.stream()
                .filter(definition -> !kept.contains(keyOf(before, definition)))
                .forEach(missing::add);
        affected.addAll(drops.objectIds());
        Stream.concat(surplus.stream(), missing.stream())
                .forEach(definition -> affected.add(definition.subject().id()));
        renames.statements.forEach(rename -> affected.add(rename.subject().id()));
        tables.values().stream().filter(TableUndo::usesRows).forEach(table -> affected.add(table.rows.before.id()));
        affected.addAll(
                Lists.filter(List.copyOf(migration.entry().sequences().keySet()), id -> before.object(id) != null));
        affected.remove(0L);
    }

    /** Drops the foreign keys of rows that would return before the partition that has their parents. */
    private void dropEarlyReferences(TableDef old) {
        if (Lists.allMatch(before.withPartitions(old), part -> part.id() == old.id() || followsParent(part.id()))) {
            return;
        }
        for (ForeignKeyReference key : after.referencesTo(old.id())) {
            if (key.table().parentPart(key.key().id()) == null
                    && Lists.anyMatch(leavesOf(key.table(), after), RowChanges::needsWrites)) {
                drops.add(ObjectAddress.of(
                        ObjectKind.CONSTRAINT, key.table().id(), key.key().id()));
            }
        }
    }

    /** Returns a key that is equal for equal statements about the same object. Its parts may have been created again. */
    private static String keyOf(Catalog catalog, Definition definition) {
        long id = definition.subject().id();
        TableDef parent = definition.kind() == Kind.ATTACH ? catalog.parentOf(catalog.object(id)) : null;
        return id + " " + (parent == null ? "" : parent.id()) + definition.sql();
    }

    private boolean isPartitionOfNewTable(ObjectAddress table) {
        TableDef parent = after.parentOf(after.object(table.id()));
        return parent != null && before.object(parent.id()) == null;
    }

    /** Returns false for the copy of a part in a partition, which normally goes with the original. */
    private boolean isParentFirst(ObjectAddress subject) {
        return after.inheritedFrom(subject) == null;
    }

    /** Returns whether only dropping its subject reverses a statement that the earlier dump lacks. */
    private boolean needsDrop(Definition definition) {
        ObjectAddress subject = definition.subject();
        if (subject.id() == 0 || definition.kind() == Kind.COMMENT || definition.kind() == Kind.ACCESS) {
            return false;
        }
        if (subject.kind().isPart()) {
            return isParentFirst(subject) || !followsParent(subject.id());
        }
        return !before.contains(subject)
                || !(subject.kind() == ObjectKind.TABLE
                        || subject.kind() == ObjectKind.SEQUENCE
                        || subject.kind().isRoutine()
                        || after.object(subject.id()) instanceof DomainDef);
    }

    /** Returns whether a table stays attached to its parent, whose column changes then extend to it. */
    private boolean followsParent(long tableId) {
        return before.object(tableId) instanceof TableDef old
                && after.object(tableId) instanceof TableDef table
                && Renames.staysAttached(old, table);
    }

    private void requirePrivileges() {
        affected.forEach(id -> migration.requireOwner(id, user));
        Stream.concat(surplus.stream(), missing.stream())
                .map(Definition::subject)
                .filter(subject -> subject.id() == 0)
                .forEach(schema -> migration.requireOwner(schema, user));
        tables.values().stream()
                .filter(TableUndo::usesRows)
                .forEach(table -> migration.requireReader(table.rows.before.id(), user));
    }

    private String write() {
        long id = migration.entry().id();
        script.comment("Undoes migration " + id + ", and keeps later writes. If a statement fails, nothing changes.");
        migration.summary(user).ifPresent(summary -> script.comment("That migration starts with: " + summary));
        script.add("BEGIN");
        script.add("SET LOCAL online_ddl = prefer");
        script.add("SET LOCAL online_dml = on");
        script.add("SET LOCAL extra_float_digits = 1"); // Values are compared and converted as text.
        script.add("SET LOCAL row_security = off"); // A policy then fails the script instead of hiding rows.
        if (Stream.of(before, after).anyMatch(catalog -> !catalog.extensions().isEmpty())) {
            Set<String> path = new LinkedHashSet<>(DdlScript.searchPath(before));
            path.addAll(DdlScript.searchPath(after));
            script.add("SET LOCAL search_path = " + (path.isEmpty() ? "''" : String.join(", ", path)));
        }
        if (missing.stream().anyMatch(definition -> definition.subject().kind().isRoutine())) {
            script.add("SET LOCAL check_function_bodies = off");
        }
        if (Lists.anyMatch(migration.point().tableIds(), migration::isToolHistory)) {
            script.comment(
                    "The history of Flyway or Liquibase stays as it is, so that the migration does not run again.");
        }
        boolean isCurrent = addRefusals();
        List<TableDef> withRows = new ArrayList<>(Lists.filter(
                List.copyOf(after.tables()),
                table -> tables.containsKey(table.id())
                        ? tables.get(table.id()).usesRows()
                        : table.kind() == ObjectKind.TABLE
                                && !table.isPartitioned()
                                && drops.contains(ObjectAddress.of(table))));
        if (!withRows.isEmpty()) {
            script.add("A deferred check would keep its table from being altered.", "SET CONSTRAINTS ALL IMMEDIATE");
            script.comment("Triggers do not fire for this transaction's writes. They keep firing for all others.");
            withRows.forEach(table -> script.alter(table, "DISABLE TRIGGER USER"));
        }
        Predicate<ObjectAddress> isForeignKey =
                address -> drops.isForeignKey(address) && after.inheritedFrom(address) == null;
        addDrops(isForeignKey);
        Conflicts conflicts = new Conflicts(migration, laterDdl, script);
        addKeyChecks(conflicts);
        for (TableDef table : withRows) {
            if (tables.containsKey(table.id())) {
                tables.get(table.id()).addChecks(conflicts, merge);
            } else {
                conflicts.ofKeys(table, KeyCheck.Scope.NEW);
            }
        }
        script.addBreak();
        detach();
        sequences.setReplacementsAside(drops);
        addDrops(isForeignKey.negate().and(address -> !isType(address)));
        List<String> lateDrops = renameTypes();
        addMissing(definition ->
                definition.kind() == Kind.CREATE && definition.subject().id() == 0);
        renames.statements.stream()
                .filter(rename -> !drops.contains(rename.subject()))
                .forEach(rename -> script.add(rename.sql()));
        restoreObjects(withRows);
        lateDrops.forEach(script::add);
        sequences.leaveNewSchemas();
        surplus.stream()
                .filter(definition ->
                        definition.kind() == Kind.CREATE && definition.subject().id() == 0)
                .forEach(definition ->
                        script.add("DROP SCHEMA " + quote(definition.subject().name())));
        if (isCurrent) {
            script.add("Fails unless the definitions have their earlier form.", "SELECT tarn_undo_verify(" + id + ")");
        }
        sequences.addLastStatements();
        script.add("COMMIT");
        return script.toString();
    }

    /** Adds the checks for the identity of rows. */
    private void addKeyChecks(Conflicts conflicts) {
        substitutes.tableIds().stream()
                .filter(tables::containsKey)
                .forEach(id -> conflicts.ofKeys(after.requireTable(id), KeyCheck.Scope.SUBSTITUTE));
        boolean hasRemovedRows = !new Substitutes(after, before).tableIds().isEmpty()
                || before.tables().stream().anyMatch(this::hasLostRows);
        for (TableDef table : Lists.filter(List.copyOf(after.tables()), root -> after.parentOf(root) == null)) {
            RowChanges.keyChecks(leavesOf(table, after), hasRemovedRows)
                    .forEach(scope -> conflicts.ofKeys(table, scope));
        }
        for (TableDef table : before.tables()) {
            if (before.parentOf(table) == null
                    && Lists.anyMatch(before.withPartitions(table), leaf -> {
                        TableUndo kept = tables.get(leaf.id());
                        return ParentCheck.isNeeded(migration, leaf, kept == null ? null : kept.rows);
                    })) {
                conflicts.ofKeys(table, KeyCheck.Scope.PARENTS);
            }
        }
        for (TableUndo table : tables.values()) {
            for (ForeignKeyDef key :
                    table.rows.before.isPartitioned() ? List.<ForeignKeyDef>of() : table.rows.before.foreignKeys()) {
                ReferenceConflicts references = new ReferenceConflicts(conflicts, table.rows, key);
                references.ofMixedColumns();
                references.ofReassignedKeys(leavesOf(before.requireTable(key.referencedTableId()), before));
            }
        }
    }

    /** Returns whether the migration has deleted rows of a table, or dropped it while it may have had rows. */
    private boolean hasLostRows(TableDef old) {
        TableUndo kept = tables.get(old.id());
        if (kept != null || old.kind() != ObjectKind.TABLE || after.object(old.id()) != null) {
            return kept != null && kept.rows.hasDeleted;
        }
        return before.leavesOf(old).stream()
                .flatMap(leaf -> Stream.ofNullable(migration.rows(leaf.id(), false)))
                .anyMatch(rows -> !rows.data().rows().isEmpty());
    }

    /** Returns the changes to a table, or to those of its partitions that the migration has kept. */
    private List<RowChanges> leavesOf(TableDef table, Catalog catalog) {
        return catalog.leavesOf(table).stream()
                .flatMap(leaf -> Stream.ofNullable(tables.get(leaf.id())))
                .map(leaf -> leaf.rows)
                .toList();
    }

    /** Adds statements that fail for what is ambiguous. Returns false if the definitions have changed since. */
    private boolean addRefusals() {
        Set<String> objects = new TreeSet<>();
        for (Catalog catalog : List.of(before, after)) {
            affected.forEach(
                    id -> Stream.ofNullable(catalog.object(id)).forEach(object -> objects.add(object.describe())));
        }
        script.add(
                "Fails if these objects have been altered since, or a later migration has written the same tables."
                        + " Reverse that first, or adapt this script to it and delete the next statement.",
                "SELECT tarn_undo_start(" + migration.entry().id() + ", ARRAY["
                        + String.join(
                                ", ",
                                objects.stream()
                                        .map(object -> quoteLiteral(object))
                                        .toList()) + "]::text[])");
        for (TypeDef type : after.objects(TypeDef.class)) {
            if (before.object(type.id()) instanceof TypeDef old
                    && !isKept(type.id())
                    && !Renames.keepsLabels(old.definition(), type.definition())) {
                refuse(
                        "Add the statements that give the labels their earlier names, and delete the next statement.",
                        "it has both added and renamed labels of " + type.describe());
            }
        }
        for (CompositeTypeDef type : after.objects(CompositeTypeDef.class)) {
            // Values return as text, which has no names. Only another number of attributes makes that cast fail.
            if (before.object(type.id()) instanceof CompositeTypeDef old
                    && old.columns().size() == type.columns().size()
                    && Lists.anyMatch(
                            Lists.range(old.columns().size()), i -> type.ordinalOfNumber(old.columnNumber(i)) < 0)
                    && tables.values().stream().anyMatch(TableUndo::usesRows)) {
                refuse(
                        "Edit the USING clauses for the columns of this type, and delete the next statement.",
                        "it has both added and dropped attributes of " + type.describe());
            }
        }
        for (TableUndo table : tables.values()) {
            if (table.hasReplacedColumn()) {
                refuse(
                        "Add the statements that restore the dropped column, in place of those that rename the new one,"
                                + " and delete the next statement.",
                        "it has added a column at the position of one that it has dropped from "
                                + table.rows.after.describe());
            }
            if (table.losesKeyOfMerge()) {
                refuse(
                        "In the statements that restore values, replace the key of t with its expression, and delete"
                                + " the next statement.",
                        "it has both altered the generated primary key and changed values of "
                                + table.rows.after.describe());
            }
        }
        for (SequenceDef sequence : sequences.withUnknownPosition()) {
            refuse(
                    "Add a setval that moves the sequence past the values in use, and delete the next statement.",
                    "it has replaced a default computed from " + sequence.describe() + " with an identity");
        }
        boolean hasLargeObjects = migration.point().tableIds().stream()
                .flatMap(id -> Stream.ofNullable(after.object(id)))
                .anyMatch(LargeObjectTables::includes);
        if (hasLargeObjects || !DdlScript.ofSettings(before).equals(DdlScript.ofSettings(renames.catalog()))) {
            refuse(
                    "Add the statements that reverse those changes, if any are needed, and delete the next statement.",
                    "it has changed "
                            + (hasLargeObjects
                                    ? "large objects"
                                    : "a role, a publication, default privileges or a setting of the database"));
        }
        return migration.altered(objects, user.catalog(), session).isEmpty();
    }

    private void refuse(String remedy, String problem) {
        script.add(
                remedy,
                DdlScript.block("BEGIN RAISE EXCEPTION USING ERRCODE = '" + ErrorCode.FEATURE_NOT_SUPPORTED.sqlState()
                        + "',\n    MESSAGE = " + quoteLiteral(migration.refusal(problem)) + "; END"));
    }

    /** Detaches the partitions and sequences that must not go with their new parents. */
    private void detach() {
        for (Definition definition : surplus) {
            SchemaObject object = after.object(definition.subject().id());
            if (object != null && definition.kind() == Kind.ATTACH && before.object(object.id()) != null) {
                script.alter(
                        Objects.requireNonNull(after.parentOf(object)),
                        "DETACH PARTITION " + DdlGenerator.name(object));
            }
        }
        for (SequenceDef sequence : after.objects(SequenceDef.class)) {
            ObjectAddress owner = sequence.owner();
            if (owner != null
                    && before.object(sequence.id()) instanceof SequenceDef old
                    && !sequence.isIdentityIn(after)
                    && (drops.contains(owner) || !owner.equals(old.owner()))) {
                script.alter(sequence, "OWNED BY NONE");
                if (old.owner() != null) {
                    missing.add(new Definition(
                            ObjectAddress.of(old),
                            Kind.OTHER,
                            "ALTER SEQUENCE " + DdlGenerator.name(old) + " OWNED BY "
                                    + earlierDdl.address(old.owner())));
                }
            }
        }
        tables.forEach((id, table) -> {
            if (!followsParent(id)) {
                table.dropGenerations(script);
            }
        });
    }

    /** Returns whether an object can be dropped only when the columns have their earlier types. */
    private static boolean isType(ObjectAddress address) {
        return Set.of(ObjectKind.TYPE, ObjectKind.COLLATION, ObjectKind.EXTENSION)
                .contains(address.kind());
    }

    private void addDrops(Predicate<ObjectAddress> selected) {
        for (ObjectAddress address : drops.ordered) {
            boolean isImplied = address.kind() == ObjectKind.COLUMN
                    ? followsParent(address.id())
                    : !address.kind().isPart() && !dumped.contains(address);
            if (selected.test(address) && !isImplied && !sequences.isSetAside(address.id())) {
                script.add(drops.statement(address, laterDdl));
            }
        }
    }

    /** Frees the names of the types that are dropped last, and returns the statements that drop them. */
    private List<String> renameTypes() {
        List<String> statements = new ArrayList<>();
        for (ObjectAddress address : Lists.filter(drops.ordered, type -> isType(type) && dumped.contains(type))) {
            SchemaObject type = after.containerOf(address);
            if (address.kind() != ObjectKind.EXTENSION
                    && (before.isNameInUse(type.name()) || before.contains(address))) {
                String name = "tarn_undo_" + type.id();
                script.alter(type, "RENAME TO " + quote(name));
                statements.add("DROP " + type.kind() + " " + DdlGenerator.sibling(type, name));
            } else {
                statements.add(drops.statement(address, laterDdl));
            }
        }
        return statements;
    }

    private void restoreObjects(List<TableDef> withRows) {
        List<Definition> access = new ArrayList<>(Lists.filter(
                Lists.concat(surplus, List.copyOf(missing)),
                definition -> definition.kind() == Kind.ACCESS || definition.kind() == Kind.CREATE));
        for (Definition definition : DdlScript.definitions(earlierDdl, object -> after.object(object.id()) != null)) {
            TableUndo table = tables.get(definition.subject().id());
            if (definition.kind() != Kind.CREATE) {
                continue;
            } else if (table == null) {
                addMissing(other -> other.equals(definition));
            } else if (affected.contains(definition.subject().id()) || table.rows.before.isPartitioned()) {
                restoreTable(table, definition);
            }
        }
        for (SequenceDef old : before.objects(SequenceDef.class)) {
            sequences.restore(old, isKept(old.id()));
        }
        for (TableDef table : withRows) {
            TableDef current = Objects.requireNonNullElse(user.catalog().table(table.id()), table);
            for (TriggerDef trigger : isKept(table.id()) ? current.triggers() : List.<TriggerDef>of()) {
                if (trigger.mode() != TriggerDef.Mode.DISABLED
                        && !drops.contains(ObjectAddress.of(ObjectKind.TRIGGER, table.id(), trigger.id()))) {
                    script.alter(
                            before.requireTable(table.id()),
                            "ENABLE " + (trigger.mode() == TriggerDef.Mode.ORIGIN ? "" : trigger.mode() + " ")
                                    + "TRIGGER " + quote(trigger.name()));
                }
            }
        }
        for (Definition definition : surplus) {
            if (definition.kind() == Kind.COMMENT
                    && !drops.contains(definition.subject())
                    && (definition.subject().id() != 0 || before.contains(definition.subject()))) {
                boolean isInitial = definition.subject().equals(ObjectAddress.schema(Catalog.DEFAULT_SCHEMA));
                script.add(new DdlGenerator(renames.catalog(), session)
                        .comment(definition.subject(), isInitial ? Catalog.DEFAULT_SCHEMA_COMMENT : null));
            }
        }
        ObjectAddress defaultSchema = ObjectAddress.schema(Catalog.DEFAULT_SCHEMA);
        if (before.contains(defaultSchema) && !after.contains(defaultSchema)) {
            // A dump omits its initial comment and privileges.
            script.add(earlierDdl.comment(defaultSchema, before.comment(defaultSchema)));
            access.add(new Definition(defaultSchema, Kind.ACCESS, ""));
        }
        addMissing(definition -> definition.kind() != Kind.ACCESS);
        restoreAccess(access);
        for (TableDef view : before.tables()) {
            if (view.kind() == ObjectKind.MATERIALIZED_VIEW
                    && view.isPopulated()
                    && (!isKept(view.id()) || migration.rows(view.id(), false) != null)) {
                script.add("REFRESH MATERIALIZED VIEW " + DdlGenerator.name(view));
            }
        }
    }

    private void restoreTable(TableUndo table, Definition create) {
        long id = create.subject().id();
        if (!restored.add(id)) {
            return;
        }
        missing.removeIf(definition -> definition.subject().id() == id
                && (definition.kind() == Kind.CREATE || definition.kind() == Kind.ROWS));
        table.resetOptions(script);
        if (!followsParent(id)) {
            List<TableUndo> tree = new ArrayList<>(List.of(table));
            for (int i = 0; i < tree.size(); i++) {
                after.partitionsOf(tree.get(i).rows.after).stream()
                        .filter(partition -> followsParent(partition.id()))
                        .forEach(partition -> tree.add(tables.get(partition.id())));
            }
            table.restore(tree, script, merge, earlierDdl, this::restorePart);
        }
    }

    /** Adds the statements for a part ahead of their place in the dump, after the sequences that it uses. */
    private void restorePart(ObjectAddress part) {
        for (Dependency edge : before.dependenciesOf(before.containerOf(part))) {
            if (edge.dependent().equals(part)
                    && !edge.referenced().kind().isPart()
                    && !tables.containsKey(edge.referenced().id())) {
                addMissing(definition ->
                        definition.kind() == Kind.CREATE && definition.subject().equals(edge.referenced()));
            }
        }
        addMissing(definition -> definition.subject().equals(part) && definition.kind() == Kind.OTHER);
    }

    private void addMissing(Predicate<Definition> selected) {
        for (Definition definition : missing.stream().filter(selected).toList()) {
            missing.remove(definition);
            ObjectAddress subject = definition.subject();
            SchemaObject object = before.object(subject.id());
            boolean exists = isKept(subject.id());
            if (definition.kind() == Kind.ROWS) {
                TableDef table = before.requireTable(subject.id());
                script.add("Restores the rows of a dropped table." + RowMerge.orphanRemedy(table), merge.insert(table));
            } else if (definition.kind() == Kind.CREATE && exists) {
                if (subject.kind().isRoutine()) {
                    script.add(definition.sql().replaceFirst("CREATE ", "CREATE OR REPLACE "));
                }
            } else if (definition.kind() == Kind.COMMENT || !comesWithParent(subject)) {
                script.add(definition.sql());
                if (definition.kind() == Kind.CREATE && object instanceof SequenceDef sequence) {
                    sequences.setPosition(sequence);
                }
            }
        }
    }

    /** Returns whether a partition gets a part without a statement of its own. */
    private boolean comesWithParent(ObjectAddress part) {
        ObjectAddress source = before.inheritedFrom(part);
        if (source == null || (isKept(part.id()) && followsParent(part.id()))) {
            return source != null;
        }
        // A dump attaches a partition before it adds the foreign keys.
        return before.requireTable(part.id()).foreignKey(part.part()) != null
                && part.kind() == ObjectKind.CONSTRAINT
                && ((after.contains(source) && !drops.contains(source)) || comesWithParent(source));
    }

    /** Restores the owner and the privileges of the objects that are new, or in which they differ. */
    private void restoreAccess(List<Definition> differences) {
        List<Acl> defaults = Lists.map(
                user.catalog().access().defaultPrivileges(),
                scope -> user.catalog().access().acl(scope.address()));
        Set<ObjectAddress> done = new HashSet<>();
        for (Definition definition : differences) {
            ObjectAddress address = definition.subject();
            boolean exists = address.id() == 0 ? after.contains(address) : isKept(address.id());
            if (before.contains(address) && (!exists || definition.kind() == Kind.ACCESS) && done.add(address)) {
                List<Acl> current =
                        new ArrayList<>(exists ? List.of(after.access().acl(address)) : defaults);
                if (exists) {
                    after.access()
                            .columnsWithAcl(address.id())
                            .forEach(column -> current.add(after.access().acl(column)));
                } else if (!defaults.isEmpty() || address.equals(ObjectAddress.schema(Catalog.DEFAULT_SCHEMA))) {
                    current.add(Acl.initial(address.kind()));
                }
                AccessScript.replacing(before, address, current.isEmpty() ? null : current)
                        .forEach(script::add);
            }
        }
    }
}
