package org.tarndb.hibernate;

import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.metamodel.mapping.EmbeddableValuedModelPart;
import org.hibernate.query.IllegalQueryOperationException;
import org.hibernate.query.sqm.sql.internal.SqmParameterInterpretation;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.SqlAstTranslatorFactory;
import org.hibernate.sql.ast.spi.AbstractSqlAstWalker;
import org.hibernate.sql.ast.spi.StandardSqlAstTranslatorFactory;
import org.hibernate.sql.ast.tree.MutationStatement;
import org.hibernate.sql.ast.tree.Statement;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.FunctionExpression;
import org.hibernate.sql.ast.tree.expression.SelfRenderingExpression;
import org.hibernate.sql.ast.tree.expression.SqlSelectionExpression;
import org.hibernate.sql.ast.tree.from.FunctionTableReference;
import org.hibernate.sql.ast.tree.predicate.ComparisonPredicate;
import org.hibernate.sql.ast.tree.predicate.InListPredicate;
import org.hibernate.sql.ast.tree.select.SelectStatement;
import org.hibernate.sql.exec.spi.JdbcOperation;
import org.hibernate.sql.model.ast.TableMutation;
import org.hibernate.sql.model.jdbc.JdbcMutationOperation;

/**
 * A translator factory that rejects comparisons of a whole JSON embeddable with a parameter. Hibernate binds only the
 * first attribute. PostgreSQL reports the wrong type, but Tarn's untyped string parameter could pass for JSON.
 */
final class CheckingTranslatorFactory extends StandardSqlAstTranslatorFactory {
    private final SqlAstTranslatorFactory inherited;

    CheckingTranslatorFactory(SqlAstTranslatorFactory inherited) {
        this.inherited = inherited;
    }

    @Override
    @SuppressWarnings("unchecked") // The kind of statement determines T.
    protected <T extends JdbcOperation> SqlAstTranslator<T> buildTranslator(
            SessionFactoryImplementor factory, Statement statement) {
        if (statement instanceof TableMutation<?> mutation) {
            return (SqlAstTranslator<T>)
                    inherited.buildModelMutationTranslator((TableMutation<JdbcMutationOperation>) mutation, factory);
        }
        statement.accept(new Comparisons());
        return (SqlAstTranslator<T>)
                (statement instanceof SelectStatement select
                        ? inherited.buildSelectTranslator(factory, select)
                        : inherited.buildMutationTranslator(factory, (MutationStatement) statement));
    }

    private static final class Comparisons extends AbstractSqlAstWalker {
        @Override
        public void visitRelationalPredicate(ComparisonPredicate predicate) {
            check(predicate.getLeftHandExpression());
            check(predicate.getRightHandExpression());
            super.visitRelationalPredicate(predicate);
        }

        @Override
        public void visitInListPredicate(InListPredicate predicate) {
            check(predicate.getTestExpression());
            predicate.getListExpressions().forEach(Comparisons::check);
            super.visitInListPredicate(predicate);
        }

        /** Skips the clauses among a function's arguments, some of which reject a walker. */
        @Override
        public void visitSelfRenderingExpression(SelfRenderingExpression expression) {
            if (expression instanceof FunctionExpression function) {
                function.getArguments().stream()
                        .filter(Expression.class::isInstance)
                        .forEach(argument -> argument.accept(this));
            }
        }

        /** Skips a table function for the same reason. */
        @Override
        public void visitFunctionTableReference(FunctionTableReference reference) {}

        /** Skips a reference to the select list, which the inherited method follows forever. */
        @Override
        public void visitSqlSelectionExpression(SqlSelectionExpression expression) {}

        private static void check(Expression operand) {
            if (operand instanceof SqmParameterInterpretation
                    && operand.getExpressionType() instanceof EmbeddableValuedModelPart part
                    && part.getEmbeddableTypeDescriptor().getAggregateMapping() != null) {
                throw new IllegalQueryOperationException("cannot compare the JSON embeddable \"" + part.getPartName()
                        + "\" with a parameter; compare its attributes instead");
            }
        }
    }
}
