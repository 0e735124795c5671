package org.tarndb.planner.analyzer.dml;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.expression.Collate;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.statement.Insert.ConflictClause;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.IndexTerms;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.NormalForm;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.optimizer.predicate.ImplicationProver;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.Collation;
import org.tarndb.txn.Upsert;

/** The choice of the unique keys that an ON CONFLICT clause refers to. */
final class ArbiterInference {
    /** The normal form of a key part, and the OID of its collation. */
    private record CollatedKey(Expr value, long collation) {}

    private final TableDef table;
    private final BindContext context;

    ArbiterInference(TableDef table, BindContext context) {
        this.table = table;
        this.context = context;
    }

    /**
     * Returns the arbiters, which are the unique keys to check for conflicts, or null if the clause has no conflict
     * target. Inactive indexes are included, because the executor can use those that the same transaction created.
     */
    Upsert.@Nullable Arbiters infer(ConflictClause clause, RowScope scope) {
        if (clause.constraint() != null) {
            return named(clause.constraint(), !clause.updates().isEmpty());
        }
        if (clause.keys().isEmpty()) {
            if (!clause.updates().isEmpty()) {
                throw errorAt(
                                clause,
                                ErrorCode.SYNTAX_ERROR,
                                "ON CONFLICT DO UPDATE requires inference specification or constraint name")
                        .withHint("For example, ON CONFLICT (column_name).");
            }
            return null;
        }
        ExpressionBinder binder = new ExpressionBinder(context, scope, "index expressions");
        Set<Expr> keys = new HashSet<>();
        Set<CollatedKey> collated = new HashSet<>();
        for (Expression node : clause.keys()) {
            Expr key = binder.bind(node);
            if (node instanceof Collate collate) {
                long collation = Collation.of(key.type()).oid();
                key = binder.bind(collate.operand());
                collated.add(new CollatedKey(NormalForm.of(key), collation));
            }
            keys.add(NormalForm.of(key));
        }
        List<Expr> conditions =
                clause.predicate() == null ? List.of() : Exprs.conjuncts(binder.bindCondition(clause.predicate()));
        Upsert.Arbiters arbiters = arbiters(
                matches(Lists.map(table.primaryKey(), ordinal -> keyOf(column(ordinal), null)), keys, collated),
                index -> index.shape().isKey()
                        && matches(Lists.map(index.columns(), this::keyOf), keys, collated)
                        && covers(index, conditions));
        if (isEmpty(arbiters)
                && !context.isInRoutine()
                && Stream.concat(keys.stream(), conditions.stream())
                        .anyMatch(term -> Exprs.contains(term, ParameterRef.class::isInstance))) {
            // PostgreSQL finds the index only until it switches to a generic plan.
            throw StatementErrors.unsupported("matching an index by the value of a parameter in ON CONFLICT", clause)
                    .withHint("Write the constants of the index definition as literals.");
        }
        // A dump creates routines before keys, so only the execution of a routine requires an arbiter.
        if (isEmpty(arbiters) && !context.isInRoutine()) {
            throw StatementErrors.locate(clause, Upsert.noArbiter());
        }
        return arbiters;
    }

    private Upsert.Arbiters named(Identifier name, boolean updates) {
        if (!table.hasConstraint(name.text())) {
            throw errorAt(
                    name,
                    ErrorCode.UNDEFINED_OBJECT,
                    "constraint \"" + name + "\" for " + table.describe() + " does not exist");
        }
        Upsert.Arbiters arbiters = arbiters(
                table.hasPrimaryKey() && table.primaryKeyName().equals(name.text()),
                index -> index.name().equals(name.text()));
        if (isEmpty(arbiters)) {
            throw errorAt(
                    name, ErrorCode.WRONG_OBJECT_TYPE, "constraint in ON CONFLICT clause has no associated index");
        }
        if (updates
                && arbiters.indexIds().stream()
                        .anyMatch(id ->
                                Objects.requireNonNull(table.index(id)).shape().isExclusion())) {
            throw errorAt(
                    name,
                    ErrorCode.WRONG_OBJECT_TYPE,
                    "ON CONFLICT DO UPDATE not supported with exclusion constraints");
        }
        long key = arbiters.primaryKey() ? table.primaryKeyIndex().id() : Collections.min(arbiters.indexIds());
        context.tree().use(name, ObjectAddress.of(ObjectKind.CONSTRAINT, table.id(), key));
        // A conflict reveals the values of the key.
        for (int ordinal : arbiters.primaryKey()
                ? table.primaryKey()
                : Objects.requireNonNull(table.index(key)).shape().ordinals()) {
            context.tree().reads().add(RowScope.references(table).get(ordinal).column());
        }
        return arbiters;
    }

    private Upsert.Arbiters arbiters(boolean primaryKey, Predicate<IndexDef> filter) {
        return new Upsert.Arbiters(
                primaryKey && context.names().catalog().isOnAllPartitions(table, ForeignKeyDef.PRIMARY_KEY),
                table.indexes().stream()
                        .filter(IndexDef::unique)
                        .filter(filter)
                        .filter(index -> context.names().catalog().isOnAllPartitions(table, index.id()))
                        .map(IndexDef::id)
                        .collect(Collectors.toUnmodifiableSet()));
    }

    private static boolean isEmpty(Upsert.Arbiters arbiters) {
        return !arbiters.primaryKey() && arbiters.indexIds().isEmpty();
    }

    /** Returns whether an index has exactly some keys. A key without a COLLATE clause matches any collation. */
    private static boolean matches(List<CollatedKey> parts, Set<Expr> keys, Set<CollatedKey> collated) {
        return keys.equals(new HashSet<>(Lists.map(parts, CollatedKey::value))) && parts.containsAll(collated);
    }

    private boolean covers(IndexDef index, List<Expr> conditions) {
        StoredSql predicate = index.shape().condition();
        return predicate == null
                || new ImplicationProver(TableTerms.ofColumns(table))
                        .implies(conditions, Exprs.conjuncts(bind(predicate)));
    }

    private CollatedKey keyOf(IndexColumn part) {
        return keyOf(part.sql() == null ? column(part.ordinal()) : bind(part.sql()), part.collation());
    }

    private static CollatedKey keyOf(Expr value, @Nullable Collation own) {
        return new CollatedKey(NormalForm.of(value), (own == null ? Collation.of(value.type()) : own).oid());
    }

    private Expr column(int ordinal) {
        return new ColumnRef(ordinal, table.columns().get(ordinal).type(), true);
    }

    private Expr bind(StoredSql sql) {
        return IndexTerms.bind(table, sql, context);
    }
}
