package org.tarndb.parser.build;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.statement.AlterCompositeType;
import org.tarndb.parser.ast.statement.AlterTable;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.parser.ast.statement.AlterTableAction.SetTriggerMode.Mode;
import org.tarndb.parser.ast.statement.ColumnTuning;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.Option;
import org.tarndb.parser.ast.statement.Partitioning;
import org.tarndb.parser.grammar.TarnParser;
import org.tarndb.parser.grammar.TarnParser.AlterTableContext;
import org.tarndb.parser.grammar.TarnParser.IdentifierContext;
import org.tarndb.parser.grammar.TarnParserBaseVisitor;

/** Builder for ALTER TABLE, with one visitor method per action. */
final class AlterTableBuilder extends TarnParserBaseVisitor<AlterTableAction> {

    private final AstBuilder builders;
    private final SourceText source;

    AlterTableBuilder(AstBuilder builders) {
        this.builders = builders;
        this.source = builders.source;
    }

    AlterTable alterTable(AlterTableContext context) {
        return new AlterTable(
                context.MATERIALIZED() != null
                        ? ObjectType.MATERIALIZED_VIEW
                        : context.VIEW() == null ? ObjectType.TABLE : ObjectType.VIEW,
                builders.names.qualified(context.qualifiedName()),
                context.ONLY() != null,
                context.ifExists() != null,
                AstBuilder.each(context.alterTableAction(), this::visit),
                builders.statements.online(context.onlineClause()),
                source.position(context));
    }

    @Override
    public AlterTableAction visitAddColumn(TarnParser.AddColumnContext context) {
        return new AlterTableAction.AddColumn(
                ColumnBuilder.column(builders, context.columnDefinition()),
                context.ifNotExists() != null,
                context.POSITION() == null ? null : builders.types.integer(context.EXACT_NUMBER()),
                source.position(context));
    }

    @Override
    public AlterTableAction visitAddConstraint(TarnParser.AddConstraintContext context) {
        return new AlterTableAction.AddConstraint(
                builders.constraints.ofTable(context.tableConstraint()),
                context.tableConstraint().VALID() != null,
                source.position(context));
    }

    @Override
    public AlterTableAction visitAddKeyUsingIndex(TarnParser.AddKeyUsingIndexContext context) {
        return new AlterTableAction.AddKeyUsingIndex(
                name(context.name == null ? context.index : context.name),
                context.PRIMARY() != null,
                name(context.index),
                builders.constraints.deferrability(context.deferrability()),
                source.position(context));
    }

    @Override
    public AlterTableAction visitDropColumn(TarnParser.DropColumnContext context) {
        return new AlterTableAction.DropColumn(
                name(context.identifier()),
                context.ifExists() != null,
                StatementBuilder.behavior(context.dropBehavior()),
                source.position(context));
    }

    @Override
    public AlterTableAction visitDropConstraint(TarnParser.DropConstraintContext context) {
        return new AlterTableAction.DropConstraint(
                name(context.identifier()),
                context.ifExists() != null,
                StatementBuilder.behavior(context.dropBehavior()),
                source.position(context));
    }

    @Override
    public AlterTableAction visitSetDefault(TarnParser.SetDefaultContext context) {
        return new AlterTableAction.SetDefault(
                name(context.identifier()),
                builders.expressions.expression(context.expression()),
                source.position(context));
    }

    @Override
    public AlterTableAction visitDropDefault(TarnParser.DropDefaultContext context) {
        return new AlterTableAction.DropDefault(name(context.identifier()), source.position(context));
    }

    @Override
    public AlterTableAction visitSetNotNull(TarnParser.SetNotNullContext context) {
        return new AlterTableAction.SetNotNull(name(context.identifier()), source.position(context));
    }

    @Override
    public AlterTableAction visitDropNotNull(TarnParser.DropNotNullContext context) {
        return new AlterTableAction.DropNotNull(name(context.identifier()), source.position(context));
    }

    @Override
    public AlterTableAction visitSetDataType(TarnParser.SetDataTypeContext context) {
        return new AlterTableAction.SetDataType(
                name(context.identifier()),
                builders.types.type(context.typeName(), context.collation()),
                builders.expressions.optional(context.expression()),
                source.position(context));
    }

    @Override
    public AlterTableAction visitAddIdentity(TarnParser.AddIdentityContext context) {
        return new AlterTableAction.AddIdentity(
                name(context.identifier()), builders.ddl.identity(context.identity()), source.position(context));
    }

    @Override
    public AlterTableAction visitAlterIdentity(TarnParser.AlterIdentityContext context) {
        Boolean always = null;
        List<TarnParser.SequenceOptionContext> options = new ArrayList<>();
        for (TarnParser.IdentityChangeContext change : context.identityChange()) {
            if (change.GENERATED() == null) {
                options.add(change.sequenceOption());
            } else {
                always = change.ALWAYS() != null;
            }
        }
        return new AlterTableAction.AlterIdentity(
                name(context.identifier()), always, builders.ddl.sequenceOptions(options), source.position(context));
    }

    @Override
    public AlterTableAction visitDropGeneration(TarnParser.DropGenerationContext context) {
        return new AlterTableAction.DropGeneration(
                name(context.identifier()),
                context.IDENTITY() != null,
                context.ifExists() != null,
                source.position(context));
    }

    @Override
    public AlterTableAction visitSetExpression(TarnParser.SetExpressionContext context) {
        return new AlterTableAction.SetExpression(
                name(context.identifier()),
                builders.expressions.expression(context.expression()),
                source.position(context));
    }

    @Override
    public AlterTableAction visitAttachPartition(TarnParser.AttachPartitionContext context) {
        return new AlterTableAction.AttachPartition(
                builders.names.qualified(context.qualifiedName()),
                bound(context.partitionBound()),
                source.position(context));
    }

    @Override
    public AlterTableAction visitDetachPartition(TarnParser.DetachPartitionContext context) {
        return new AlterTableAction.DetachPartition(
                builders.names.qualified(context.qualifiedName()),
                context.CONCURRENTLY() != null,
                source.position(context));
    }

    Partitioning.Of partitionOf(TarnParser.PartitionOfContext context) {
        List<AlterTableAction> actions = new ArrayList<>();
        for (TarnParser.PartitionElementContext element : context.partitionElement()) {
            if (element.tableConstraint() == null) {
                ColumnBuilder.addActions(builders, element, actions);
            } else {
                actions.add(new AlterTableAction.AddConstraint(
                        builders.constraints.ofTable(element.tableConstraint()), false, source.position(element)));
            }
        }
        return new Partitioning.Of(
                builders.names.qualified(context.qualifiedName()),
                List.copyOf(actions),
                bound(context.partitionBound()),
                source.position(context));
    }

    private Partitioning.Bound bound(TarnParser.PartitionBoundContext context) {
        Map<String, Integer> hash = new HashMap<>();
        for (int i = 0; i < context.identifier().size(); i++) {
            hash.put(name(context.identifier(i)).text(), builders.types.integer(context.EXACT_NUMBER(i)));
        }
        if (context.WITH() != null && !hash.keySet().equals(Set.of("modulus", "remainder"))) {
            throw source.error(context, "a hash partition needs MODULUS and REMAINDER", null);
        }
        return new Partitioning.Bound(
                values(context.expressionList(0)),
                values(context.expressionList(1)),
                hash.getOrDefault("modulus", -1),
                hash.getOrDefault("remainder", 0),
                source.position(context));
    }

    private List<Expression> values(TarnParser.@Nullable ExpressionListContext context) {
        return context == null ? List.of() : AstBuilder.each(context.expression(), builders.expressions::expression);
    }

    @Override
    public AlterTableAction visitValidateConstraint(TarnParser.ValidateConstraintContext context) {
        return new AlterTableAction.ValidateConstraint(name(context.identifier()), source.position(context));
    }

    @Override
    public AlterTableAction visitAlterConstraint(TarnParser.AlterConstraintContext context) {
        return new AlterTableAction.AlterConstraint(
                name(context.identifier()),
                context.deferrability() == null ? null : builders.constraints.deferrability(context.deferrability()),
                source.position(context));
    }

    @Override
    public AlterTableAction visitSetTriggerMode(TarnParser.SetTriggerModeContext context) {
        Mode enabled = context.REPLICA() != null ? Mode.REPLICA : context.ALWAYS() != null ? Mode.ALWAYS : Mode.ORIGIN;
        return new AlterTableAction.SetTriggerMode(
                context.DISABLE() != null ? Mode.DISABLED : enabled,
                builders.names.optional(context.identifier()),
                context.ALL() != null,
                source.position(context));
    }

    @Override
    public AlterTableAction visitSetRowSecurity(TarnParser.SetRowSecurityContext context) {
        return new AlterTableAction.SetRowSecurity(
                context.FORCE() != null, context.DISABLE() == null && context.NO() == null, source.position(context));
    }

    @Override
    public AlterTableAction visitSetOptions(TarnParser.SetOptionsContext context) {
        return new AlterTableAction.SetOptions(
                builders.statements.options(context.optionList()), source.position(context));
    }

    @Override
    public AlterTableAction visitSetLogged(TarnParser.SetLoggedContext context) {
        return new AlterTableAction.SetOptions(
                List.of(DdlBuilder.unlogged(context.UNLOGGED() != null, source.position(context))),
                source.position(context));
    }

    @Override
    public AlterTableAction visitSetReplicaIdentity(TarnParser.SetReplicaIdentityContext context) {
        return new AlterTableAction.SetReplicaIdentity(
                context.DEFAULT() != null ? null : context.FULL() != null ? "FULL" : "NOTHING",
                source.position(context));
    }

    @Override
    public AlterTableAction visitResetOptions(TarnParser.ResetOptionsContext context) {
        return new AlterTableAction.SetOptions(resetOptions(context.optionList()), source.position(context));
    }

    private List<Option> resetOptions(TarnParser.OptionListContext context) {
        if (context.option().stream().anyMatch(option -> option.EQUAL() != null)) {
            throw source.error(context, "RESET must not include values for parameters", null);
        }
        return builders.statements.options(context).stream().map(Option::reset).toList();
    }

    @Override
    public AlterTableAction visitTuneColumn(TarnParser.TuneColumnContext context) {
        return new AlterTableAction.TuneColumn(
                name(context.identifier()), tuning(context.columnTuning()), source.position(context));
    }

    ColumnTuning tuning(TarnParser.ColumnTuningContext context) {
        if (context.optionList() != null) {
            List<Option> parameters = context.RESET() == null
                    ? builders.statements.options(context.optionList())
                    : resetOptions(context.optionList());
            return new ColumnTuning(ColumnTuning.Kind.PARAMETERS, null, parameters, source.position(context));
        }
        if (context.columnStorage() != null) {
            return storage(context.columnStorage());
        }
        String target = context.DEFAULT() != null
                ? null
                : (context.MINUS() == null ? "" : "-") + builders.types.integer(context.EXACT_NUMBER());
        return new ColumnTuning(ColumnTuning.Kind.STATISTICS, target, List.of(), source.position(context));
    }

    ColumnTuning storage(TarnParser.ColumnStorageContext context) {
        return new ColumnTuning(
                context.STORAGE() != null ? ColumnTuning.Kind.STORAGE : ColumnTuning.Kind.COMPRESSION,
                context.DEFAULT() != null ? null : name(context.identifier()).text(),
                List.of(),
                source.position(context));
    }

    @Override
    public AlterTableAction visitRenameConstraint(TarnParser.RenameConstraintContext context) {
        return new AlterTableAction.RenameConstraint(
                name(context.identifier(0)), name(context.identifier(1)), source.position(context));
    }

    @Override
    public AlterTableAction visitRenameColumn(TarnParser.RenameColumnContext context) {
        return new AlterTableAction.RenameColumn(
                name(context.identifier(0)), name(context.identifier(1)), source.position(context));
    }

    AlterCompositeType alterType(TarnParser.AlterCompositeTypeContext context) {
        return new AlterCompositeType(
                builders.names.qualified(context.qualifiedName()),
                context.renameAttribute() != null
                        ? List.of(visit(context.renameAttribute()))
                        : context.attributeAction().stream().map(this::visit).toList(),
                source.position(context));
    }

    @Override
    public AlterTableAction visitAddAttribute(TarnParser.AddAttributeContext context) {
        return new AlterTableAction.AddColumn(
                ColumnBuilder.attribute(builders, context.attribute()), false, null, source.position(context));
    }

    @Override
    public AlterTableAction visitDropAttribute(TarnParser.DropAttributeContext context) {
        return new AlterTableAction.DropColumn(
                name(context.identifier()),
                context.ifExists() != null,
                StatementBuilder.behavior(context.dropBehavior()),
                source.position(context));
    }

    @Override
    public AlterTableAction visitAlterAttribute(TarnParser.AlterAttributeContext context) {
        return new AlterTableAction.SetDataType(
                name(context.identifier()),
                builders.types.type(context.typeName(), context.collation()),
                null,
                source.position(context));
    }

    @Override
    public AlterTableAction visitRenameAttribute(TarnParser.RenameAttributeContext context) {
        return new AlterTableAction.RenameColumn(
                name(context.identifier(0)), name(context.identifier(1)), source.position(context));
    }

    private Identifier name(IdentifierContext context) {
        return builders.names.identifier(context);
    }
}
