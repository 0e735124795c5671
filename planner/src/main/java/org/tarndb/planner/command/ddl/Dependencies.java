package org.tarndb.planner.command.ddl;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.parser.print.SqlRewriter;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.schema.SchemaEditor;

/**
 * The effects of dropping or renaming an object on the objects that depend on it. Views record their dependencies and
 * sequences their owners; the dependencies of a table follow from its column types and stored expressions.
 *
 * <p>Adding a dependency locks the object in ACCESS SHARE mode, so the dependents of an exclusively locked
 * object are all in the newest catalog. Foreign keys, indexes and publications are left to {@link SchemaEditor}.
 */
final class Dependencies {
    private final SchemaEditor schema;

    Dependencies(SchemaEditor schema) {
        this.schema = schema;
    }

    private Catalog catalog() {
        return schema.latestCatalog();
    }

    private TableDef current(TableDef table) {
        return Objects.requireNonNull(catalog().table(table.id()));
    }

    List<ViewDef> viewsUsing(ObjectAddress address) {
        return catalog().objects(ViewDef.class).stream()
                .filter(view -> view.dependencies().contains(address))
                .toList();
    }

    List<SequenceDef> sequencesOwnedBy(SchemaObject table) {
        return catalog().objects(SequenceDef.class).stream()
                .filter(sequence -> sequence.owner() != null && sequence.owner().id() == table.id())
                .toList();
    }

    private List<SequenceDef> sequencesOwnedBy(SchemaObject table, String column) {
        return sequencesOwnedBy(table).stream()
                .filter(sequence -> ObjectAddress.column(table, column).equals(sequence.owner()))
                .toList();
    }

    /** Drops objects, which may depend on each other, together with the sequences that they own. */
    void drop(List<? extends SchemaObject> targets, boolean cascade) {
        Map<Long, SchemaObject> dropped = new LinkedHashMap<>();
        targets.forEach(target -> dropped.put(target.id(), target));
        Deque<SchemaObject> pending = new ArrayDeque<>(dropped.values());
        while (!pending.isEmpty()) {
            SchemaObject object = pending.remove();
            schema.lock(object);
            for (SequenceDef sequence : sequencesOwnedBy(object)) {
                if (dropped.putIfAbsent(sequence.id(), sequence) == null) {
                    pending.add(sequence);
                }
            }
            for (ViewDef view : viewsUsing(ObjectAddress.of(object))) {
                if (dropped.putIfAbsent(view.id(), view) == null) {
                    requireCascade(cascade, object.describe(), view.describe());
                    pending.add(view);
                }
            }
        }
        schema.dropTables(
                dropped.values().stream()
                        .filter(TableDef.class::isInstance)
                        .map(TableDef.class::cast)
                        .toList(),
                cascade);
        dropped.values().stream().filter(ViewDef.class::isInstance).forEach(schema::dropObject);
        List<SchemaObject> rest = dropped.values().stream()
                .filter(object -> catalog().object(object.id()) != null)
                .toList();
        rest.forEach(object -> catalog().tables().forEach(table -> dropUses(table, object, cascade)));
        rest.forEach(schema::dropObject);
    }

    /** Drops the parts of a table that use a sequence or type. */
    private void dropUses(TableDef table, SchemaObject object, boolean cascade) {
        if (!uses(table, object)) {
            return;
        }
        requireCascade(cascade, object.describe(), table.describe());
        schema.lock(table);
        for (ColumnDef column : table.columns()) {
            int ordinal = current(table).ordinalOf(column.name());
            boolean inDefault = uses(column.defaultSql(), object);
            if (ordinal >= 0 && (hasType(column, object) || (inDefault && column.isGenerated()))) {
                dropColumn(current(table), column.name(), true);
            } else if (inDefault && column.isIdentity()) {
                throw SchemaEditor.dependencyError(object.describe(), describe(table, column.name()))
                        .withHint("Use ALTER TABLE ... DROP IDENTITY instead.");
            } else if (ordinal >= 0 && inDefault) {
                schema.alterTable(current(table), new TableAlteration.ChangeColumn(ordinal, column.withDefault(null)));
            }
        }
        for (CheckDef check : current(table).checks()) {
            if (uses(check.sql(), object)) {
                schema.dropConstraint(table, check.name(), true);
            }
        }
        for (IndexDef index : current(table).indexes()) {
            if (!index.isReplacement() && index.shape().expressions().stream().anyMatch(sql -> uses(sql, object))) {
                schema.dropIndex(new ObjectName(table.name().schema(), index.name()), true);
            }
        }
    }

    private boolean uses(TableDef table, SchemaObject object) {
        return table.columns().stream().anyMatch(column -> hasType(column, object) || uses(column.defaultSql(), object))
                || table.checks().stream().anyMatch(check -> uses(check.sql(), object))
                || table.indexes().stream()
                        .flatMap(index -> index.shape().expressions().stream())
                        .anyMatch(sql -> uses(sql, object));
    }

    private boolean uses(@Nullable String sql, SchemaObject object) {
        return ObjectReferences.uses(sql, object, catalog());
    }

    private static boolean hasType(ColumnDef column, SchemaObject object) {
        return object instanceof TypeDef type && type.isUsedBy(column.type());
    }

    /** Drops a column of a locked table, with its indexes, constraints and sequences. */
    void dropColumn(TableDef table, String name, boolean cascade) {
        dropViews(ObjectAddress.column(table, name), describe(table, name), cascade);
        for (ColumnDef generated : StoredExpressions.generatedFrom(table, name)) {
            requireCascade(cascade, describe(table, name), describe(table, generated.name()));
            dropColumn(current(table), generated.name(), true);
        }
        TableDef before = current(table);
        TableDef after = schema.alterTable(
                before,
                new TableAlteration.DropColumn(
                        before.ordinalOf(name), StoredExpressions.checksReferencing(before, name), cascade));
        updateViews(before, after);
        drop(sequencesOwnedBy(table, name), cascade);
    }

    void dropConstraint(TableDef table, String name, boolean cascade) {
        if (table.primaryKeyName().equals(name)) {
            dropViews(primaryKey(table), "constraint \"" + name + "\"", cascade);
        }
        schema.dropConstraint(table, name, cascade);
    }

    /** Returns the address under which views depend on a primary key, whatever its name. */
    static ObjectAddress primaryKey(TableDef table) {
        return ObjectAddress.constraint(table, "");
    }

    private void dropViews(ObjectAddress used, String description, boolean cascade) {
        List<ViewDef> views = viewsUsing(used);
        views.forEach(view -> requireCascade(cascade, description, view.describe()));
        drop(views, true);
    }

    private static void requireCascade(boolean cascade, String object, String dependent) {
        if (!cascade) {
            throw SchemaEditor.dependencyError(object, dependent);
        }
    }

    static String describe(SchemaObject relation, String column) {
        return "column \"" + column + "\" of " + relation.describe();
    }

    /** Renames an object or moves it to another schema, and updates the SQL that refers to it. */
    void rename(SchemaObject object, ObjectName name) {
        schema.lock(object);
        if (object instanceof TableDef table) {
            renameWithUses(table, name, () -> schema.alterTable(table, new TableAlteration.Rename(name)));
            for (SequenceDef sequence : sequencesOwnedBy(table)) {
                if (!sequence.name().schema().equals(name.schema())) {
                    rename(
                            sequence,
                            new ObjectName(name.schema(), sequence.name().name()));
                }
            }
        } else if (object instanceof ViewDef view) {
            renameWithUses(view, name, () -> schema.replaceObject(view.withName(name)));
        } else if (object instanceof SequenceDef sequence) {
            renameWithUses(sequence, name, () -> schema.replaceObject(sequence.withName(name)));
        } else if (object instanceof TypeDef type) {
            renameWithUses(type, name, () -> schema.replaceObject(type.withName(name)));
        }
    }

    /** Locks the tables whose columns or expressions use an object, and returns their newest definitions. */
    List<TableDef> lockTablesUsing(SchemaObject object) {
        List<TableDef> tables =
                catalog().tables().stream().filter(table -> uses(table, object)).toList();
        tables.forEach(table -> schema.lock(table));
        return tables.stream().map(this::current).toList();
    }

    private void renameWithUses(SchemaObject object, ObjectName name, Runnable rename) {
        SqlRewriter rewriter = ObjectReferences.renaming(object, name, catalog());
        List<TableDef> users = lockTablesUsing(object);
        rename.run();
        users.stream()
                .map(this::current)
                .forEach(table -> StoredExpressions.rewrite(
                        schema, table, 0, table.columns().get(0), rewriter));
        for (ViewDef view : viewsUsing(ObjectAddress.of(object))) {
            rewrite(view, rewriter, UnaryOperator.identity());
        }
        updateViews(object, Objects.requireNonNull(catalog().object(object.id())));
    }

    /** Renames a column of a locked table or view. */
    void renameColumn(SchemaObject relation, int ordinal, String newName) {
        ColumnDef column = relation.columns().get(ordinal);
        viewsUsing(ObjectAddress.column(relation, column.name()))
                .forEach(view -> RelationChange.rejectFieldSelection(view, column.name()));
        if (relation instanceof ViewDef view) {
            List<ColumnDef> columns = new ArrayList<>(view.columns());
            columns.set(ordinal, column.withName(newName));
            schema.replaceObject(view.withColumns(columns));
        } else {
            StoredExpressions.rewrite(
                    schema, (TableDef) relation, ordinal, column.withName(newName), new SqlRewriter() {
                        @Override
                        public QualifiedName column(QualifiedName name) {
                            return name.last().text().equals(column.name())
                                    ? QualifiedName.of(Identifiers.of(newName))
                                    : name;
                        }
                    });
        }
        for (SequenceDef sequence : sequencesOwnedBy(relation, column.name())) {
            schema.lock(sequence, LockMode.SHARE_UPDATE_EXCLUSIVE);
            schema.replaceObject(sequence.withOwner(ObjectAddress.column(relation, newName)));
        }
        updateViews(relation, Objects.requireNonNull(catalog().object(relation.id())));
    }

    /** Rewrites the views on a relation so that they keep their meaning after its name or columns have changed. */
    void updateViews(SchemaObject before, SchemaObject after) {
        for (ViewDef view : viewsUsing(ObjectAddress.of(before))) {
            RelationChange change = new RelationChange(before, after, view.sql());
            rewrite(view, change, change::dependency);
        }
    }

    private void rewrite(ViewDef view, SqlRewriter rewriter, UnaryOperator<ObjectAddress> dependencies) {
        schema.lock(view);
        schema.replaceObject(view.withQuery(
                SqlPrinter.rewrite(new SqlParser().parse(view.sql()), rewriter),
                new LinkedHashSet<>(
                        view.dependencies().stream().map(dependencies).toList())));
    }
}
