package org.tarndb.planner.exec.scan;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.FunctionDefinition;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.OperatorClass;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.view.IndexSearch;

/** A condition that inverted indexes can answer once the values of its arguments are known. Immutable. */
public sealed interface InvertedCondition {
    String describe(ColumnNames names);

    /** Evaluates the arguments, and returns the keys to search for. During planning, an unknown value is an error. */
    IndexSearch resolve(EvaluationContext context);

    Stream<Term> terms();

    /** Returns whether an expression runs a subquery or a stored function. */
    static boolean runsStatements(Expr expr) {
        return Exprs.contains(
                expr,
                node -> node instanceof Subquery
                        || (node instanceof Call call
                                && call.function() instanceof FunctionDefinition function
                                && function.routine() != null));
    }

    /**
     * An operator on an index column.
     *
     * @param arguments the arguments other than the indexed one
     * @param anyElement whether the only argument is an array, for any element of which the operator may be true
     */
    record Term(
            IndexDef index,
            int part,
            OperatorClass operatorClass,
            OperatorClass.Operator operator,
            List<CompiledExpr> arguments,
            boolean anyElement)
            implements InvertedCondition {

        @Override
        public IndexSearch resolve(EvaluationContext context) {
            List<@Nullable Object> values = new ArrayList<>();
            for (CompiledExpr argument : arguments) {
                try {
                    values.add(argument.value(context));
                } catch (TarnException e) {
                    if (runsStatements(argument.source()) || !(context instanceof ExecutionContext)) {
                        throw e;
                    }
                    return IndexSearch.ALL; // The recheck fails if a row reaches the condition, as without the index.
                }
            }
            if (values.contains(null)) {
                return IndexSearch.NONE;
            }
            if (!anyElement) {
                return search(values, context);
            }
            List<IndexSearch> searches = new ArrayList<>();
            for (Object element : SqlType.elements(Objects.requireNonNull(values.get(0)))) {
                context.cancellation().throwIfCancelled();
                searches.add(element == null ? IndexSearch.NONE : search(List.of(element), context));
            }
            return IndexSearch.atLeast(1, searches);
        }

        private IndexSearch search(List<@Nullable Object> others, EvaluationContext context) {
            List<@Nullable Object> values = new ArrayList<>(others);
            values.add(operator.indexed(), null);
            try {
                return IndexSearch.of(
                        index,
                        part,
                        operatorClass.query(
                                operator,
                                values,
                                name -> Objects.requireNonNullElse(
                                        context.session().services().setting(name), "")));
            } catch (TarnException e) {
                return IndexSearch.ALL; // An invalid pattern, for example, is left to the recheck too.
            }
        }

        @Override
        public Stream<Term> terms() {
            return Stream.of(this);
        }

        @Override
        public String describe(ColumnNames names) {
            List<String> texts = new ArrayList<>();
            arguments.forEach(argument -> texts.add((anyElement ? "ANY " : "") + names.of(argument)));
            texts.add(operator.indexed(), index.name() + (index.columns().size() > 1 ? "[" + (part + 1) + "]" : ""));
            return texts.size() == 2
                    ? String.join(" " + operator.name() + " ", texts)
                    : operator.name() + "(" + String.join(", ", texts) + ")";
        }
    }

    /**
     * An AND or an OR.
     *
     * @param complete false if the AND has further operands that no index answers
     */
    record Combination(boolean isAnd, List<InvertedCondition> operands, boolean complete) implements InvertedCondition {

        @Override
        public IndexSearch resolve(EvaluationContext context) {
            IndexSearch search = IndexSearch.atLeast(
                    isAnd ? operands.size() : 1,
                    operands.stream().map(operand -> operand.resolve(context)).toList());
            return complete ? search : search.approximate();
        }

        @Override
        public Stream<Term> terms() {
            return operands.stream().flatMap(InvertedCondition::terms);
        }

        @Override
        public String describe(ColumnNames names) {
            return operands.size() == 1
                    ? operands.get(0).describe(names)
                    : operands.stream()
                            .map(operand -> operand.describe(names))
                            .collect(Collectors.joining(isAnd ? " AND " : " OR ", "(", ")"));
        }
    }
}
