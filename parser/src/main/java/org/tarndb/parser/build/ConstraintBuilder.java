package org.tarndb.parser.build;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.statement.TableConstraint;
import org.tarndb.parser.ast.statement.TableConstraint.Deferrability;
import org.tarndb.parser.ast.statement.TableConstraint.MatchType;
import org.tarndb.parser.ast.statement.TableConstraint.ReferentialAction;
import org.tarndb.parser.grammar.TarnParser.ColumnConstraintContext;
import org.tarndb.parser.grammar.TarnParser.ConstraintBodyContext;
import org.tarndb.parser.grammar.TarnParser.DeferrabilityContext;
import org.tarndb.parser.grammar.TarnParser.ExclusionKeyContext;
import org.tarndb.parser.grammar.TarnParser.MatchTypeContext;
import org.tarndb.parser.grammar.TarnParser.NullsDistinctContext;
import org.tarndb.parser.grammar.TarnParser.ReferencesContext;
import org.tarndb.parser.grammar.TarnParser.ReferentialActionContext;
import org.tarndb.parser.grammar.TarnParser.ReferentialTriggerContext;
import org.tarndb.parser.grammar.TarnParser.TableConstraintContext;

/** Builder for constraints. Column constraints are converted to the equivalent table constraints. */
final class ConstraintBuilder {

    private final AstBuilder builders;

    ConstraintBuilder(AstBuilder builders) {
        this.builders = builders;
    }

    TableConstraint ofTable(TableConstraintContext context) {
        Identifier name = builders.names.optional(context.identifier());
        Position position = builders.source.position(context);
        ConstraintBodyContext body = context.constraintBody();
        List<Identifier> columns = builders.names.list(body.identifierList());
        if (context.VALID() != null && (body.PRIMARY() != null || body.UNIQUE() != null || body.exclusion() != null)) {
            throw builders.source.unsupported(context, "NOT VALID on a primary key, unique or exclusion constraint");
        }
        Deferrability deferrability = deferrability(body.deferrability());
        List<Identifier> included = builders.names.list(
                body.included() == null ? null : body.included().identifierList());
        if (body.exclusion() != null) {
            List<ExclusionKeyContext> keys = body.exclusion().exclusionKey();
            return new TableConstraint.Exclusion(
                    name,
                    builders.names.optional(body.exclusion().identifier()),
                    AstBuilder.each(keys, key -> builders.ddl.indexKey(key.indexKey())),
                    AstBuilder.each(keys, ConstraintBuilder::operator),
                    included,
                    builders.statements.options(body.optionList()),
                    builders.expressions.optional(body.expression()),
                    deferrability,
                    position);
        }
        if (body.identifier() != null) {
            return new TableConstraint.NotNull(name, builders.names.identifier(body.identifier()), position);
        }
        if (body.PRIMARY() != null) {
            return new TableConstraint.PrimaryKey(name, columns, included, deferrability, position);
        }
        if (body.UNIQUE() != null) {
            return new TableConstraint.Unique(
                    name, columns, included, nullsDistinct(body.nullsDistinct()), deferrability, position);
        }
        return body.references() != null
                ? foreignKey(name, columns, body.references(), position)
                : new TableConstraint.Check(name, builders.expressions.expression(body.expression()), position);
    }

    /** Returns the symbol of an operator, even if it is written as {@code OPERATOR(schema.symbol)}. */
    private static String operator(ExclusionKeyContext key) {
        return key.getChild(2).getText().replaceAll("^.*[(.]|\\)$", "").replace("!=", "<>");
    }

    TableConstraint ofColumn(
            Identifier column, @Nullable Identifier name, ColumnConstraintContext body, Position position) {
        List<Identifier> columns = List.of(column);
        Deferrability deferrability = deferrability(body.deferrability());
        if (body.PRIMARY() != null) {
            return new TableConstraint.PrimaryKey(name, columns, List.of(), deferrability, position);
        }
        if (body.UNIQUE() != null) {
            return new TableConstraint.Unique(
                    name, columns, List.of(), nullsDistinct(body.nullsDistinct()), deferrability, position);
        }
        return body.references() != null
                ? foreignKey(name, columns, body.references(), position)
                : new TableConstraint.Check(name, builders.expressions.expression(body.expression()), position);
    }

    static boolean nullsDistinct(@Nullable NullsDistinctContext context) {
        return context == null || context.NOT() == null;
    }

    private TableConstraint foreignKey(
            @Nullable Identifier name, List<Identifier> columns, ReferencesContext context, Position position) {
        ReferentialAction onDelete = ReferentialAction.UNSPECIFIED;
        ReferentialAction onUpdate = ReferentialAction.UNSPECIFIED;
        List<Identifier> onDeleteColumns = List.of();
        for (ReferentialTriggerContext trigger : context.referentialTrigger()) {
            boolean delete = trigger.DELETE() != null;
            if ((delete ? onDelete : onUpdate) != ReferentialAction.UNSPECIFIED) {
                throw builders.source.error(
                        trigger, "ON " + (delete ? "DELETE" : "UPDATE") + " specified more than once", null);
            }
            if (delete) {
                onDelete = action(trigger.referentialAction());
                onDeleteColumns =
                        builders.names.list(trigger.referentialAction().identifierList());
            } else if (trigger.referentialAction().identifierList() != null) {
                throw builders.source.unsupported(trigger, "a column list for an ON UPDATE action");
            } else {
                onUpdate = action(trigger.referentialAction());
            }
        }
        return new TableConstraint.ForeignKey(
                name,
                columns,
                builders.names.qualified(context.qualifiedName()),
                builders.names.list(context.identifierList()),
                onDelete,
                onDeleteColumns,
                onUpdate,
                match(context.matchType()),
                deferrability(context.deferrability()),
                position);
    }

    private static MatchType match(@Nullable MatchTypeContext context) {
        if (context == null || context.SIMPLE() != null) {
            return MatchType.SIMPLE;
        }
        return context.FULL() != null ? MatchType.FULL : MatchType.PARTIAL;
    }

    Deferrability deferrability(@Nullable DeferrabilityContext context) {
        if (context == null) {
            return Deferrability.NOT_DEFERRABLE;
        }
        boolean deferred = context.initialMode() != null
                && context.initialMode().constraintMode().DEFERRED() != null;
        if (deferred && context.NOT() != null) {
            throw builders.source.error(context, "constraint declared INITIALLY DEFERRED must be DEFERRABLE", null);
        }
        if (deferred) {
            return Deferrability.INITIALLY_DEFERRED;
        }
        return context.DEFERRABLE() != null && context.NOT() == null
                ? Deferrability.INITIALLY_IMMEDIATE
                : Deferrability.NOT_DEFERRABLE;
    }

    private static ReferentialAction action(ReferentialActionContext context) {
        if (context.ACTION() != null) {
            return ReferentialAction.NO_ACTION;
        }
        if (context.RESTRICT() != null) {
            return ReferentialAction.RESTRICT;
        }
        if (context.CASCADE() != null) {
            return ReferentialAction.CASCADE;
        }
        return context.NULL_() != null ? ReferentialAction.SET_NULL : ReferentialAction.SET_DEFAULT;
    }
}
