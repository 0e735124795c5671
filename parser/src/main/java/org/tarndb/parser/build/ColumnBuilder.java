package org.tarndb.parser.build;

import java.util.ArrayList;
import java.util.List;
import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.parser.ast.statement.ColumnDefinition;
import org.tarndb.parser.ast.statement.ColumnDefinition.Identity;
import org.tarndb.parser.ast.statement.ColumnDefinition.Nullability;
import org.tarndb.parser.ast.statement.ColumnTuning;
import org.tarndb.parser.ast.statement.TableConstraint;
import org.tarndb.parser.grammar.TarnParser;
import org.tarndb.parser.grammar.TarnParser.ColumnDefinitionContext;
import org.tarndb.parser.grammar.TarnParser.IdentityOptionContext;
import org.tarndb.parser.grammar.TarnParserBaseVisitor;

/** Builder for one column definition. It collects the column's options, which may appear in any order. */
final class ColumnBuilder extends TarnParserBaseVisitor<@Nullable Void> {

    private final AstBuilder builders;
    private final Identifier name;
    private final List<TableConstraint> constraints = new ArrayList<>();
    private @Nullable Expression defaultValue;
    private @Nullable Identity identity;
    private @Nullable Expression generatedAs;
    private TarnParser.@Nullable CollationContext collation;
    private boolean stored;
    private Nullability nullability = Nullability.UNSPECIFIED;

    private ColumnBuilder(AstBuilder builders, Identifier name) {
        this.builders = builders;
        this.name = name;
    }

    static ColumnDefinition column(AstBuilder builders, ColumnDefinitionContext context) {
        return column(
                builders,
                builders.names.identifier(context.identifier()),
                context.typeName(),
                AstBuilder.each(
                        context.columnStorage(),
                        storage -> builders.alterTable().storage(storage)),
                context.columnOption(),
                context);
    }

    static ColumnDefinition column(
            AstBuilder builders,
            Identifier name,
            TarnParser.TypeNameContext type,
            List<ColumnTuning> tuning,
            List<TarnParser.ColumnOptionContext> options,
            ParserRuleContext context) {
        ColumnBuilder column = new ColumnBuilder(builders, name);
        for (var option : options) {
            column.visit(option);
        }
        return new ColumnDefinition(
                column.name,
                builders.types.type(type, column.collation),
                column.defaultValue,
                column.nullability,
                column.identity,
                column.generatedAs,
                column.stored,
                column.constraints,
                tuning,
                builders.source.position(context));
    }

    /** Adds the actions that give a column of a new partition its options. */
    static void addActions(
            AstBuilder builders, TarnParser.PartitionElementContext context, List<AlterTableAction> actions) {
        if (context.WITH() != null && !context.identifier(1).getText().equalsIgnoreCase("options")) {
            throw builders.source.error(
                    context.identifier(1),
                    "syntax error at or near \"" + context.identifier(1).getText() + "\"",
                    null);
        }
        ColumnBuilder column = new ColumnBuilder(builders, builders.names.identifier(context.identifier(0)));
        context.columnOption().forEach(column::visit);
        Position at = builders.source.position(context);
        if (column.identity != null) {
            throw builders.source.unsupported(context, "an identity column on a partition");
        }
        if (column.defaultValue != null) {
            actions.add(new AlterTableAction.SetDefault(column.name, column.defaultValue, at));
        }
        if (column.generatedAs != null) {
            actions.add(new AlterTableAction.SetExpression(column.name, column.generatedAs, at));
        }
        column.constraints.forEach(
                constraint -> actions.add(new AlterTableAction.AddConstraint(constraint, false, at)));
        if (column.nullability == Nullability.NOT_NULL) {
            actions.add(new AlterTableAction.SetNotNull(column.name, at));
        }
    }

    static ColumnDefinition attribute(AstBuilder builders, TarnParser.AttributeContext context) {
        return new ColumnDefinition(
                builders.names.identifier(context.identifier()),
                builders.types.type(context.typeName(), context.collation()),
                null,
                Nullability.UNSPECIFIED,
                null,
                null,
                false,
                List.of(),
                List.of(),
                builders.source.position(context));
    }

    @Override
    public @Nullable Void visitDefaultOption(TarnParser.DefaultOptionContext context) {
        rejectDuplicate(defaultValue == null, context, "DEFAULT");
        defaultValue = builders.expressions.value(context.value());
        return null;
    }

    @Override
    public @Nullable Void visitNullOption(TarnParser.NullOptionContext context) {
        Nullability declared = context.NOT() == null ? Nullability.NULLABLE : Nullability.NOT_NULL;
        if (nullability != Nullability.UNSPECIFIED && nullability != declared) {
            throw builders.source.error(context, "conflicting NULL/NOT NULL declarations", null);
        }
        nullability = declared;
        if (declared == Nullability.NOT_NULL && context.identifier() != null) {
            constraints.add(new TableConstraint.NotNull(
                    builders.names.identifier(context.identifier()), name, builders.source.position(context)));
        }
        return null;
    }

    @Override
    public @Nullable Void visitGeneratedOption(TarnParser.GeneratedOptionContext context) {
        rejectDuplicate(generatedAs == null, context, "GENERATED");
        generatedAs = builders.expressions.expression(context.expression());
        stored = context.STORED() != null;
        return null;
    }

    @Override
    public @Nullable Void visitIdentityOption(IdentityOptionContext context) {
        rejectDuplicate(identity == null, context, "GENERATED");
        identity = builders.ddl.identity(context.identity());
        return null;
    }

    @Override
    public @Nullable Void visitCollationOption(TarnParser.CollationOptionContext context) {
        rejectDuplicate(collation == null, context, "COLLATE");
        collation = context.collation();
        return null;
    }

    @Override
    public @Nullable Void visitConstraintOption(TarnParser.ConstraintOptionContext context) {
        constraints.add(builders.constraints.ofColumn(
                name,
                builders.names.optional(context.identifier()),
                context.columnConstraint(),
                builders.source.position(context)));
        return null;
    }

    private void rejectDuplicate(boolean first, ParserRuleContext context, String option) {
        if (!first) {
            throw builders.source.error(context, option + " specified more than once", null);
        }
    }
}
