package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.statement.TableConstraint;
import org.tarndb.parser.ast.statement.TableConstraint.Deferrability;
import org.tarndb.parser.ast.statement.TableConstraint.MatchType;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.DomainBinder;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.constraint.RowExpressionBinder;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.planner.expr.Expr;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.Deferral;
import org.tarndb.storage.catalog.ForeignKeyState;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.txn.ddl.ForeignKeySpec;
import org.tarndb.txn.ddl.IndexSpec;

/** Converter from the constraint clauses of a new or existing table to validated specifications. */
final class ConstraintSpecs {
    private final TableDef table;
    private final ConstraintNames names;

    ConstraintSpecs(TableDef table, Catalog catalog) {
        this.table = table;
        this.names = new ConstraintNames(table.name(), catalog);
    }

    /** Rejects repeated names and keeps generated names from colliding with the explicit ones. */
    void reserveNames(List<TableConstraint> constraints) {
        for (TableConstraint constraint : constraints) {
            if (constraint.name() != null) {
                names.reserve(constraint.name());
            }
        }
    }

    String primaryKeyName(@Nullable Identifier explicit) {
        return name(explicit, List.of(), "pkey");
    }

    private String name(@Nullable Identifier explicit, List<String> columns, String suffix) {
        return explicit == null ? names.generate(columns, suffix) : explicit.text();
    }

    IndexSpec unique(TableConstraint.Unique node) {
        IndexShape shape = shape(ordinals(node.columns(), "unique constraint")).withIncluded(ordinals(node.included()));
        return new IndexSpec(
                name(
                        node.name(),
                        ConstraintNames.distinct(Stream.concat(node.columns().stream(), node.included().stream())
                                .map(Identifier::text)),
                        "key"),
                shape.withNullsDistinct(node.nullsDistinct()).withDeferral(deferral(node.deferrability()), false),
                true,
                Collections.emptySortedMap());
    }

    IndexSpec exclusion(TableConstraint.Exclusion node, SessionControl session) {
        List<String> columns = CreateIndexPlan.columnNames(node.keys(), node.included());
        return new IndexSpec(
                name(node.name(), columns, "excl"),
                CreateIndexPlan.shapeBuilder(table, session).shape(node),
                true,
                Collections.emptySortedMap());
    }

    /** Returns the index of a deferrable primary key. */
    IndexSpec deferrableKey(TableConstraint.PrimaryKey node, @Nullable Identifier name) {
        IndexShape shape = shape(ordinals(node.columns(), "primary key")).withIncluded(ordinals(node.included()));
        return new IndexSpec(
                primaryKeyName(name),
                shape.withDeferral(deferral(node.deferrability()), true),
                true,
                Collections.emptySortedMap());
    }

    List<Integer> ordinals(List<Identifier> columns) {
        return Lists.map(columns, column -> NameResolver.requireColumn(table, column));
    }

    private static IndexShape shape(List<Integer> ordinals) {
        return new IndexShape(
                ordinals.stream()
                        .map(ordinal -> new IndexColumn(ordinal, false, false))
                        .toList(),
                true);
    }

    static Deferral deferral(Deferrability node) {
        return Deferral.valueOf(node.name());
    }

    CheckDef notNull(@Nullable Identifier name, int ordinal) {
        return CheckDef.notNull(
                name(name, List.of(table.columns().get(ordinal).name()), ConstraintNames.NOT_NULL), table, ordinal);
    }

    /** Returns the NOT NULL constraints of a new table. The clauses for one column are merged. */
    List<CheckDef> notNulls(List<TableConstraint.NotNull> nodes) {
        Map<Integer, Identifier> explicit = new HashMap<>();
        for (TableConstraint.NotNull node : nodes) {
            int ordinal = NameResolver.requireColumn(table, node.column());
            Identifier name = node.name();
            if (name != null
                    && !explicit.computeIfAbsent(ordinal, unused -> name).sameName(name)) {
                throw errorAt(
                        node,
                        ErrorCode.SYNTAX_ERROR,
                        "conflicting not-null constraint names for column \"" + node.column() + "\"");
            }
        }
        List<CheckDef> checks = new ArrayList<>();
        for (int ordinal = 0; ordinal < table.columns().size(); ordinal++) {
            if (!table.columns().get(ordinal).nullable()) {
                checks.add(notNull(explicit.get(ordinal), ordinal));
            }
        }
        return checks;
    }

    CheckDef check(TableConstraint.Check node, DdlContext ddl) {
        BindContext context = ddl.newBindContext();
        Expr bound =
                new ExpressionBinder(context, RowScope.of(table), "check constraint").bindCondition(node.condition());
        StoredSql sql = ddl.store(node.condition(), table.name(), table, context);
        if (!sql.callsRoutines()) { // Rejects what TableChecks.compile could not bind later.
            new RowExpressionBinder(table, "check constraint", node.condition(), sql.text()).bindCheck();
            DomainBinder.checkConstants(bound, ddl.session().context());
        }
        if (ObjectReferences.hasWholeRow(sql, table, context.tree())) { // Schema changes track only columns.
            throw StatementErrors.unsupported("a whole-row reference in a check constraint", node);
        }
        List<String> columns = Lists.map(sql.columns(table), ColumnDef::name);
        return new CheckDef(name(node.name(), columns.size() == 1 ? columns : List.of(), "check"), sql);
    }

    /**
     * Adds a foreign key, and requires REFERENCES on the table that it refers to. Since the statement was authorized,
     * a function may have changed the search path.
     */
    void addForeignKey(DdlContext ddl, TableDef referencing, TableConstraint.ForeignKey node, ForeignKeyState state) {
        NameResolver names = ddl.latestNames();
        List<String> referenced = texts(node.referencedColumns());
        ddl.session().authorizer().requireReferences(names.requireTable(node.table()), referenced);
        ForeignKeySpec spec = foreignKey(node, names);
        ddl.schema().constraints().addForeignKey(referencing, spec, state);
        // The name may denote another table after a lock wait.
        Authorizer user = ddl.latestAuthorizer();
        user.requireReferences(Objects.requireNonNull(user.catalog().table(spec.referencedTable())), referenced);
    }

    ForeignKeySpec foreignKey(TableConstraint.ForeignKey node, NameResolver resolver) {
        if (node.match() == MatchType.PARTIAL) {
            throw StatementErrors.unsupported("MATCH " + node.match(), node);
        }
        if (Set.copyOf(texts(node.referencedColumns())).size()
                < node.referencedColumns().size()) {
            throw errorAt(
                    node, ErrorCode.INVALID_FOREIGN_KEY, "the referenced columns of a foreign key must be distinct");
        }
        List<Integer> columns = ordinals(node.columns());
        for (Identifier column : node.onDeleteColumns()) {
            if (!columns.contains(NameResolver.requireColumn(table, column))) {
                throw errorAt(
                        column,
                        ErrorCode.INVALID_COLUMN_REFERENCE,
                        "column \"" + column + "\" referenced in ON DELETE SET action must be part of foreign key");
            }
        }
        requireAssignable(node, columns);
        if (resolver.requireTable(node.table()).isUnlogged()
                && !table.isUnlogged()
                && !table.name().isTemporary()) {
            throw errorAt(
                    node, ErrorCode.INVALID_TABLE_DEFINITION, "a logged table cannot reference an unlogged table");
        }
        return new ForeignKeySpec(
                name(node.name(), texts(node.columns()), "fkey"),
                columns,
                resolver.requireTable(node.table()).name(),
                texts(node.referencedColumns()),
                action(node.onDelete()),
                action(node.onUpdate()),
                node.deferrability() != Deferrability.NOT_DEFERRABLE,
                node.deferrability() == Deferrability.INITIALLY_DEFERRED,
                node.match() == MatchType.FULL,
                List.copyOf(new LinkedHashSet<>(ordinals(node.onDeleteColumns()))));
    }

    private void requireAssignable(TableConstraint.ForeignKey node, List<Integer> columns) {
        Set<ReferentialAction> assigning = Set.of(ReferentialAction.SET_NULL, ReferentialAction.SET_DEFAULT);
        boolean assigns = assigning.contains(action(node.onDelete()))
                || assigning.contains(action(node.onUpdate()))
                || action(node.onUpdate()) == ReferentialAction.CASCADE;
        if (assigns && Set.copyOf(columns).size() < columns.size()) {
            throw StatementErrors.unsupported("an action that assigns to a repeated column", node);
        }
        if (assigns && columns.stream().map(table.columns()::get).anyMatch(ColumnDef::isGenerated)) {
            throw errorAt(
                    node,
                    ErrorCode.SYNTAX_ERROR,
                    "invalid action for foreign key constraint containing generated column");
        }
    }

    static void requireDistinct(List<Identifier> columns, @Nullable String clause) {
        Set<String> seen = new HashSet<>();
        for (Identifier column : columns) {
            if (!seen.add(column.text())) {
                throw errorAt(
                        column,
                        ErrorCode.DUPLICATE_COLUMN,
                        "column \"" + column + "\" "
                                + (clause == null ? "specified more than once" : "appears twice in " + clause));
            }
        }
    }

    private static ReferentialAction action(TableConstraint.ReferentialAction action) {
        return switch (action) {
            case UNSPECIFIED, NO_ACTION -> ReferentialAction.NO_ACTION;
            case RESTRICT -> ReferentialAction.RESTRICT;
            case CASCADE -> ReferentialAction.CASCADE;
            case SET_NULL -> ReferentialAction.SET_NULL;
            case SET_DEFAULT -> ReferentialAction.SET_DEFAULT;
        };
    }

    static List<String> texts(List<Identifier> identifiers) {
        return Lists.map(identifiers, Identifier::text);
    }

    List<Integer> ordinals(List<Identifier> identifiers, String clause) {
        requireDistinct(identifiers, clause);
        return ordinals(identifiers);
    }
}
