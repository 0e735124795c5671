package org.tarndb.txn.schema;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.Dependency;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.ddl.JobConflicts;

/**
 * A change to a table, view or composite type, as it affects the users of its row type.
 *
 * <p>Stored values are never rewritten: they lack an added field, and readers skip a dropped one. Stored SQL follows
 * the names, and its literals and constructors gain and lose fields. A change that would need more is rejected.
 */
record RowTypeChange(SchemaEditor schema, SchemaObject before, SchemaObject after) {
    /** Rejects the reuse of a field's number while a stored value of the row type may still have that field. */
    private void requireNoValues() {
        requireUnused(ObjectAddress.of(before).inRowValue(), "constructs a value of the type");
        for (SchemaObject user : schema.lockUsersOf(before)) {
            if (user.columns().stream().anyMatch(column -> column.containsType(before.id()))) {
                throw error(user.describe() + " uses its row type");
            }
        }
    }

    /** Locks and returns the users, and checks that they remain valid. Throws FEATURE_NOT_SUPPORTED. */
    Set<SchemaObject> prepare() {
        if (before.columns().size() == after.columns().size()
                && before.rowType().equals(after.rowType())) {
            return Set.of();
        }

        boolean dropped = false;
        boolean converted = false;
        for (int i = 0; i < before.columns().size(); i++) {
            ColumnDef old = before.columns().get(i);
            int ordinal = after.ordinalOfNumber(before.columnNumber(i));
            ColumnDef column = ordinal < 0 ? old : after.columns().get(ordinal);
            if (ordinal < 0) {
                dropped = true;
                requireUnused(
                        ObjectAddress.column(before, i).inColumnList(),
                        "lists column \"" + old.name() + "\" in nested aliased joins, or gives it an aggregate");
            }
            converted |= !column.type().equals(old.type())
                    || (column.domain() != old.domain() && column.typeOid() != old.typeOid());
            if (!column.type().equals(old.type())) {
                requireUnused(ObjectAddress.column(before, i).inRowValue(), "selects field \"" + old.name() + "\"");
            }
        }
        boolean added = after.columns().size() > before.columns().size();
        boolean constrained = false;
        if (added) {
            if (after.droppedColumnNumbers().size()
                    < before.droppedColumnNumbers().size()) {
                requireNoValues();
            }
            int ordinal = after.columns().size() - 1;
            while (before.ordinalOfNumber(after.columnNumber(ordinal)) >= 0) {
                ordinal--;
            }
            ColumnDef column = after.columns().get(ordinal);
            constrained = column.scalarDomain() != null
                    && Objects.requireNonNull(column.domain()).hasConstraints();
            converted |= after instanceof TableDef && (column.effectiveDefault() != null || constrained);
        }
        if (added || dropped || converted) {
            boolean follows = !converted && !constrained;
            requireUnused(ObjectAddress.of(before).inColumnList(), "converts a value to the type");
            requireUnused(
                    ObjectAddress.of(before).inRowValue(),
                    "constructs a value of the type",
                    user -> !follows || keepsResults(user));
        }
        Set<SchemaObject> users = schema.lockUsersOf(before);
        for (TableDef table : dropped || converted ? embeddingTables(users) : List.<TableDef>of()) {
            for (IndexEntries index : table.filledIndexes()) {
                if (Objects.requireNonNull(index.index().shape().fill()).values().stream()
                        .anyMatch(value -> value.containsType(before.id()))) {
                    throw error("index \"" + index + "\" uses it")
                            .withHint("Drop the index first, and recreate it afterwards.");
                }
            }
        }
        for (SchemaObject user : users) {
            if (user instanceof TableDef table) {
                checkColumns(table, converted, dropped, added);
            }
        }
        return users;
    }

    /** Returns the tables that embed the type or one of its users, which they may do only in an index. */
    private List<TableDef> embeddingTables(Set<SchemaObject> users) {
        return Stream.concat(Stream.of(before), users.stream())
                .flatMap(type -> Stream.concat(
                        Stream.ofNullable(schema.latestCatalog().object(type.id())),
                        schema.latestCatalog().embeddersOf(type.id()).stream()))
                .filter(TableDef.class::isInstance)
                .map(TableDef.class::cast)
                .toList();
    }

    private void checkColumns(TableDef table, boolean converted, boolean dropped, boolean added) {
        for (int i = 0; i < table.columns().size(); i++) {
            if (!table.columns().get(i).containsType(before.id())) {
                continue;
            }
            JobConflicts.requireNoJob(table);
            String column =
                    "column \"" + table.name() + "." + table.columns().get(i).name() + "\"";
            if (converted) {
                throw error(column + " uses " + (before.kind().hasRows() ? "its row type" : "it"));
            }
            // A key does not change when a NULL field is appended, but the result of an expression can.
            boolean indexed = dropped && table.primaryKey().contains(i);
            for (IndexEntries index : table.entries()) {
                indexed |= dropped ? index.usesColumn(i) : added && index.usesInExpression(i);
            }
            if (indexed) {
                throw error("an index uses " + column).withHint("Drop the index first, and recreate it afterwards.");
            }
        }
    }

    /** Returns whether the values of an expression are stored, although they must match a new evaluation. */
    private boolean keepsResults(ObjectAddress user) {
        Catalog catalog = schema.latestCatalog();
        if (catalog.object(user.id()) instanceof RoutineDef routine) {
            return catalog.tables().stream()
                    .flatMap(table -> table.filledIndexes().stream())
                    .anyMatch(index -> index.index().shape().routines(catalog).contains(routine));
        }
        return user.kind() == ObjectKind.INDEX
                || (user.kind() == ObjectKind.DEFAULT
                        && catalog.object(user.id()) instanceof TableDef table
                        && table.columns()
                                        .get(table.ordinalOfNumber(user.part()))
                                        .generation()
                                == ColumnDef.Generation.VIRTUAL);
    }

    private void requireUnused(ObjectAddress address, String use) {
        requireUnused(address, use, any -> true);
    }

    private void requireUnused(ObjectAddress address, String use, Predicate<ObjectAddress> counts) {
        Catalog catalog = schema.latestCatalog();
        for (Dependency edge : catalog.dependentsOf(address)) {
            if (counts.test(edge.dependent())) {
                throw error(catalog.containerOf(edge.dependent()).describe() + " " + use)
                        .withHint("Drop the dependent view, default or constraint first, and recreate it afterwards.");
            }
        }
    }

    private TarnException error(String reason) {
        return new TarnException(
                ErrorCode.FEATURE_NOT_SUPPORTED, "cannot alter " + before.describe() + " because " + reason);
    }
}
