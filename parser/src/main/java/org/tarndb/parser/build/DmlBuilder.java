package org.tarndb.parser.build;

import java.util.List;
import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.CurrentOf;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.TableReference.TableAlias;
import org.tarndb.parser.ast.statement.Assignment;
import org.tarndb.parser.ast.statement.ColumnTarget;
import org.tarndb.parser.ast.statement.Delete;
import org.tarndb.parser.ast.statement.Insert;
import org.tarndb.parser.ast.statement.Insert.ConflictClause;
import org.tarndb.parser.ast.statement.Insert.Overriding;
import org.tarndb.parser.ast.statement.Merge;
import org.tarndb.parser.ast.statement.Merge.MergeAction;
import org.tarndb.parser.ast.statement.Merge.MergeBranch;
import org.tarndb.parser.ast.statement.Merge.MergeBranch.Match;
import org.tarndb.parser.ast.statement.Update;
import org.tarndb.parser.grammar.TarnParser;
import org.tarndb.parser.grammar.TarnParser.AssignableContext;
import org.tarndb.parser.grammar.TarnParser.AssignmentContext;
import org.tarndb.parser.grammar.TarnParser.AssignmentListContext;
import org.tarndb.parser.grammar.TarnParser.ColumnTargetContext;
import org.tarndb.parser.grammar.TarnParser.ConflictClauseContext;
import org.tarndb.parser.grammar.TarnParser.ConflictTargetContext;
import org.tarndb.parser.grammar.TarnParser.DeleteContext;
import org.tarndb.parser.grammar.TarnParser.InsertContext;
import org.tarndb.parser.grammar.TarnParser.MergeBranchContext;
import org.tarndb.parser.grammar.TarnParser.MergeChangeContext;
import org.tarndb.parser.grammar.TarnParser.MergeContext;
import org.tarndb.parser.grammar.TarnParser.MergeInsertContext;
import org.tarndb.parser.grammar.TarnParser.MultipleSourceContext;
import org.tarndb.parser.grammar.TarnParser.OverridingContext;
import org.tarndb.parser.grammar.TarnParser.ReturningContext;
import org.tarndb.parser.grammar.TarnParser.TargetListContext;
import org.tarndb.parser.grammar.TarnParser.UpdateContext;

/** Builder for INSERT, UPDATE, DELETE and MERGE. */
final class DmlBuilder {

    private final AstBuilder builders;

    DmlBuilder(AstBuilder builders) {
        this.builders = builders;
    }

    Insert insert(InsertContext context) {
        List<TargetListContext> lists = context.getRuleContexts(TargetListContext.class);
        TargetListContext last = lists.isEmpty() ? null : lists.get(lists.size() - 1);
        return new Insert(
                builders.names.qualified(context.qualifiedName()),
                alias(context, context.identifier()),
                last == null || isFormer(last) ? List.of() : targets(last),
                overriding(context.overriding()),
                context.query() == null ? null : builders.queries.insertSource(context.query()),
                context.conflictClause() == null ? null : conflict(context.conflictClause()),
                returning(context.returning()),
                builders.source.position(context));
    }

    /** Returns the alias of a statement's target, with the former names of its columns if it has any. */
    private @Nullable TableAlias alias(ParserRuleContext statement, TarnParser.@Nullable IdentifierContext name) {
        if (name == null) {
            return null;
        }
        List<TargetListContext> lists = statement.getRuleContexts(TargetListContext.class);
        boolean former = !lists.isEmpty() && isFormer(lists.get(0));
        if (!former && lists.size() > (statement instanceof InsertContext ? 1 : 0)) {
            throw builders.source.error(lists.get(lists.size() - 1), "syntax error at or near \"(\"", null);
        }
        return builders.tables.alias(
                builders.names.identifier(name),
                former
                        ? targets(lists.get(0)).stream()
                                .map(ColumnTarget::column)
                                .toList()
                        : List.of(),
                builders.source.position(name));
    }

    private boolean isFormer(TargetListContext list) {
        return builders.source.follows(builders.source.position(list.columnTarget(0)), TableAlias.MARK);
    }

    static Overriding overriding(@Nullable OverridingContext context) {
        if (context == null) {
            return Overriding.UNSPECIFIED;
        }
        return context.SYSTEM() != null ? Overriding.SYSTEM : Overriding.USER;
    }

    private ConflictClause conflict(ConflictClauseContext context) {
        ConflictTargetContext target = context.conflictTarget();
        return new ConflictClause(
                target == null
                        ? List.of()
                        : target.expressionList().expression().stream()
                                .map(builders.expressions::expression)
                                .toList(),
                target == null ? null : builders.expressions.optional(target.expression()),
                builders.names.optional(context.identifier()),
                context.assignmentList() == null ? List.of() : assignments(context.assignmentList()),
                builders.expressions.optional(context.expression()),
                builders.source.position(context));
    }

    List<SelectItem> returning(@Nullable ReturningContext context) {
        return context == null ? List.of() : builders.queries.selectItems(context.selectItem());
    }

    List<Assignment> assignments(AssignmentListContext context) {
        return AstBuilder.each(context.assignment(), this::assignment);
    }

    private List<ColumnTarget> targets(@Nullable TargetListContext context) {
        return context == null ? List.of() : AstBuilder.each(context.columnTarget(), this::target);
    }

    private ColumnTarget target(ColumnTargetContext context) {
        Identifier column = builders.names.identifier(context.identifier());
        return context.getChildCount() == 1
                ? new ColumnTarget(column)
                : ColumnTarget.of(builders.primaries.indirection(
                        new ColumnReference(QualifiedName.of(column), column.position()), context));
    }

    private Assignment assignment(AssignmentContext context) {
        return context.columnTarget() != null
                ? new Assignment(
                        List.of(target(context.columnTarget())),
                        builders.expressions.assignable(context.assignable()),
                        false,
                        builders.source.position(context))
                : multiColumnAssignment(context, context.multipleSource());
    }

    private Assignment multiColumnAssignment(AssignmentContext context, MultipleSourceContext source) {
        List<ColumnTarget> columns = targets(context.targetList());
        if (source.subquery() != null) {
            Expression query = builders.primaries.visitSubquery(source.subquery());
            return new Assignment(columns, query, columns.size() > 1, builders.source.position(context));
        }
        List<Expression> values = assignables(source.assignable());
        boolean expands = values.stream().anyMatch(RowConstructor::isStar);
        if (expands && values.size() == 1 && source.ROW() == null) {
            throw builders.source.unsupported(source, "expanding a row in SET without ROW or a subquery");
        }
        if (values.size() != columns.size() && !expands) {
            throw builders.source.error(source, "number of columns does not match number of values", null);
        }
        Expression value = values.size() == 1 && !expands
                ? values.get(0)
                : new RowConstructor(values, builders.source.position(source));
        return new Assignment(columns, value, values.size() > 1 || expands, builders.source.position(context));
    }

    List<Expression> assignables(List<AssignableContext> contexts) {
        return AstBuilder.each(contexts, builders.expressions::assignable);
    }

    Update update(UpdateContext context) {
        return new Update(
                builders.names.qualified(context.qualifiedName()),
                context.ONLY() != null,
                alias(context, context.alias),
                assignments(context.assignmentList()),
                builders.tables.tables(context.tableReference()),
                condition(context.where, context.cursor),
                returning(context.returning()),
                builders.source.position(context));
    }

    Delete delete(DeleteContext context) {
        return new Delete(
                builders.names.qualified(context.qualifiedName()),
                context.ONLY() != null,
                alias(context, context.alias),
                builders.tables.tables(context.tableReference()),
                condition(context.where, context.cursor),
                returning(context.returning()),
                builders.source.position(context));
    }

    private @Nullable Expression condition(
            TarnParser.@Nullable ExpressionContext where, TarnParser.@Nullable IdentifierContext cursor) {
        Identifier name = builders.names.optional(cursor);
        return name == null ? builders.expressions.optional(where) : new CurrentOf(name, name.position());
    }

    Merge merge(MergeContext context) {
        return new Merge(
                builders.names.qualified(context.qualifiedName()),
                context.ONLY() != null,
                alias(context, context.identifier()),
                builders.tables.table(context.tableReference()),
                builders.expressions.expression(context.expression()),
                context.mergeBranch().stream().map(this::mergeBranch).toList(),
                returning(context.returning()),
                builders.source.position(context));
    }

    private MergeBranch mergeBranch(MergeBranchContext context) {
        return new MergeBranch(
                match(context),
                builders.expressions.optional(context.expression()),
                context.mergeInsert() != null ? mergeInsert(context.mergeInsert()) : mergeChange(context.mergeChange()),
                builders.source.position(context));
    }

    private static Match match(MergeBranchContext context) {
        if (context.NOT() == null) {
            return Match.MATCHED;
        }
        return context.SOURCE() != null ? Match.NOT_MATCHED_BY_SOURCE : Match.NOT_MATCHED_BY_TARGET;
    }

    private MergeAction mergeChange(MergeChangeContext context) {
        Position position = builders.source.position(context);
        if (context.UPDATE() != null) {
            return new MergeAction.MergeUpdate(assignments(context.assignmentList()), position);
        }
        return context.DELETE() != null
                ? new MergeAction.MergeDelete(position)
                : new MergeAction.MergeNothing(position);
    }

    private MergeAction mergeInsert(MergeInsertContext context) {
        Position position = builders.source.position(context);
        return context.NOTHING() != null
                ? new MergeAction.MergeNothing(position)
                : new MergeAction.MergeInsert(
                        targets(context.targetList()),
                        overriding(context.overriding()),
                        assignables(context.assignable()),
                        position);
    }
}
