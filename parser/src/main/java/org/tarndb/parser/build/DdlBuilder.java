package org.tarndb.parser.build;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.ParseTree;
import org.antlr.v4.runtime.tree.RuleNode;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Collate;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.SortItem;
import org.tarndb.parser.ast.query.SortItem.NullOrder;
import org.tarndb.parser.ast.statement.AddEnumValue;
import org.tarndb.parser.ast.statement.AlterDomain;
import org.tarndb.parser.ast.statement.AlterIndex;
import org.tarndb.parser.ast.statement.AlterSequence;
import org.tarndb.parser.ast.statement.Analyze;
import org.tarndb.parser.ast.statement.ColumnDefinition;
import org.tarndb.parser.ast.statement.ColumnTuning;
import org.tarndb.parser.ast.statement.Comment;
import org.tarndb.parser.ast.statement.CreateCollation;
import org.tarndb.parser.ast.statement.CreateCompositeType;
import org.tarndb.parser.ast.statement.CreateDomain;
import org.tarndb.parser.ast.statement.CreateEnum;
import org.tarndb.parser.ast.statement.CreateExtension;
import org.tarndb.parser.ast.statement.CreateIndex;
import org.tarndb.parser.ast.statement.CreateMaterializedView;
import org.tarndb.parser.ast.statement.CreateRange;
import org.tarndb.parser.ast.statement.CreateSequence;
import org.tarndb.parser.ast.statement.CreateStatistics;
import org.tarndb.parser.ast.statement.CreateTable;
import org.tarndb.parser.ast.statement.CreateTableAs;
import org.tarndb.parser.ast.statement.CreateTrigger;
import org.tarndb.parser.ast.statement.CreateView;
import org.tarndb.parser.ast.statement.DoBlock;
import org.tarndb.parser.ast.statement.Drop;
import org.tarndb.parser.ast.statement.DropTrigger;
import org.tarndb.parser.ast.statement.LockTables;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.OnCommit;
import org.tarndb.parser.ast.statement.Option;
import org.tarndb.parser.ast.statement.Partitioning;
import org.tarndb.parser.ast.statement.Refresh;
import org.tarndb.parser.ast.statement.RefreshCollation;
import org.tarndb.parser.ast.statement.Rename;
import org.tarndb.parser.ast.statement.RenameEnumValue;
import org.tarndb.parser.ast.statement.RenameTrigger;
import org.tarndb.parser.ast.statement.SequenceOption;
import org.tarndb.parser.ast.statement.SessionStatement;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.TableConstraint;
import org.tarndb.parser.ast.statement.TableElement;
import org.tarndb.parser.ast.statement.TableElement.LikeClause;
import org.tarndb.parser.ast.statement.Truncate;
import org.tarndb.parser.ast.statement.UpdateExtension;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.grammar.TarnParser;
import org.tarndb.parser.grammar.TarnParserBaseVisitor;

/** Builder for the statements that create, rename and drop schema objects. */
final class DdlBuilder extends TarnParserBaseVisitor<Statement> {
    private final AstBuilder builders;
    private final SourceText source;

    DdlBuilder(AstBuilder builders) {
        this.builders = builders;
        this.source = builders.source;
    }

    @Override
    public Statement visitCreateTable(TarnParser.CreateTableContext context) {
        requireDefault(context.tablespace());
        List<TableElement> columns = new ArrayList<>();
        List<TableConstraint> constraints = new ArrayList<>();
        for (TarnParser.TableElementContext element : context.tableElement()) {
            if (element.columnDefinition() != null) {
                columns.add(ColumnBuilder.column(builders, element.columnDefinition()));
            } else if (element.LIKE() != null) {
                columns.add(like(element));
            } else {
                constraints.add(builders.constraints.ofTable(element.tableConstraint()));
            }
        }
        return new CreateTable(
                name(context.qualifiedName()),
                context.temporary() != null,
                onCommit(context.onCommit()),
                context.ifNotExists() != null,
                columns,
                constraints,
                tableOptions(context.optionList(), context.UNLOGGED()),
                context.partitionOf() == null ? null : builders.alterTable().partitionOf(context.partitionOf()),
                context.partitionBy() == null
                        ? null
                        : new Partitioning.By(
                                builders.names.identifier(context.partitionBy().identifier()),
                                AstBuilder.each(context.partitionBy().indexKey(), this::indexKey),
                                source.position(context.partitionBy())),
                source.position(context));
    }

    private LikeClause like(TarnParser.TableElementContext context) {
        Set<LikeClause.Property> included = EnumSet.noneOf(LikeClause.Property.class);
        for (TarnParser.LikeOptionContext option : context.likeOption()) {
            Set<LikeClause.Property> named = EnumSet.allOf(LikeClause.Property.class);
            named.removeIf(property -> option.ALL() == null && !property.name().equals(keyword(option.identifier())));
            if (named.isEmpty()) {
                throw source.error(option.identifier(), "unrecognized LIKE option", null);
            }
            included.removeAll(named);
            if (option.INCLUDING() != null) {
                included.addAll(named);
            }
        }
        return new LikeClause(name(context.qualifiedName()), included, source.position(context));
    }

    /** Builds the CREATE TABLE AS that SELECT INTO stands for. */
    Statement selectInto(TarnParser.IntoContext into, Query query) {
        return new CreateTableAs(
                name(into.qualifiedName()),
                into.temporary() != null,
                null,
                false,
                List.of(),
                tableOptions(null, into.UNLOGGED()),
                query,
                true,
                query.position());
    }

    /** Delegates statements that have no visitor method in this class to {@link UserBuilder}. */
    @Override
    public Statement visitChildren(RuleNode node) {
        return node.accept(new UserBuilder(builders));
    }

    private void requireDefault(TarnParser.@Nullable TablespaceContext context) {
        if (context != null
                && !builders.names.identifier(context.identifier()).text().equals("pg_default")) {
            throw source.unsupported(context, "TABLESPACE");
        }
    }

    /** Builds the options of a new table, without {@code oids = false}. */
    private List<Option> tableOptions(TarnParser.@Nullable OptionListContext context, @Nullable TerminalNode unlogged) {
        List<Option> options = new ArrayList<>(builders.statements.options(context));
        options.removeIf(option -> option.name().text().equals("oids")
                && option.value() instanceof Literal.BooleanLiteral oids
                && !oids.value());
        if (unlogged != null) {
            options.add(unlogged(true, source.position(unlogged.getSymbol())));
        }
        return List.copyOf(options);
    }

    static Option unlogged(boolean value, Position position) {
        return new Option(
                new Identifier(Option.UNLOGGED, true, position), new Literal.BooleanLiteral(value, position), position);
    }

    @Override
    public Statement visitCreateTableAs(TarnParser.CreateTableAsContext context) {
        requireDefault(context.tablespace());
        if (context.execution() != null) {
            return new SessionStatement.CreateTableAsExecute(
                    source.between(context, context.execution()),
                    new SessionStatementBuilder(builders).visitExecution(context.execution()),
                    context.NO() == null,
                    source.position(context));
        }
        return new CreateTableAs(
                name(context.qualifiedName()),
                context.temporary() != null,
                onCommit(context.onCommit()),
                context.ifNotExists() != null,
                builders.names.list(context.identifierList()),
                tableOptions(context.optionList(), context.UNLOGGED()),
                builders.queries.query(context.query()),
                context.NO() == null,
                source.position(context));
    }

    private static @Nullable OnCommit onCommit(TarnParser.@Nullable OnCommitContext context) {
        if (context == null) {
            return null;
        }
        if (context.DROP() != null) {
            return OnCommit.DROP;
        }
        return context.DELETE() != null ? OnCommit.DELETE_ROWS : OnCommit.PRESERVE_ROWS;
    }

    @Override
    public Statement visitCreateView(TarnParser.CreateViewContext context) {
        List<Option> options = new ArrayList<>(builders.statements.options(context.optionList()));
        if (context.checkOption() != null) {
            Position position = source.position(context.checkOption());
            options.add(new Option(
                    new Identifier("check_option", false, position),
                    new Literal.StringLiteral(context.checkOption().LOCAL() == null ? "cascaded" : "local", position),
                    position));
        }
        return new CreateView(
                name(context.qualifiedName()),
                context.REPLACE() != null,
                context.temporary() != null,
                builders.names.list(context.identifierList()),
                options,
                builders.queries.query(context.query()),
                source.position(context));
    }

    @Override
    public Statement visitCreateMaterializedView(TarnParser.CreateMaterializedViewContext context) {
        requireDefault(context.tablespace());
        return new CreateMaterializedView(
                new CreateTableAs(
                        name(context.qualifiedName()),
                        false,
                        null,
                        context.ifNotExists() != null,
                        builders.names.list(context.identifierList()),
                        tableOptions(context.optionList(), null),
                        builders.queries.query(context.query()),
                        context.NO() == null,
                        source.position(context)),
                source.position(context));
    }

    @Override
    public Statement visitRefresh(TarnParser.RefreshContext context) {
        return new Refresh(
                name(context.qualifiedName()),
                context.CONCURRENTLY() != null || context.onlineClause() != null,
                context.NO() == null,
                builders.statements.online(context.onlineClause()),
                source.position(context));
    }

    @Override
    public Statement visitCreateSequence(TarnParser.CreateSequenceContext context) {
        return new CreateSequence(
                name(context.qualifiedName()),
                context.temporary() != null,
                context.ifNotExists() != null,
                Stream.concat(
                                standaloneOptions(context.sequenceOption()).stream(),
                                Stream.ofNullable(context.UNLOGGED()).map(keyword -> persistence(true, context)))
                        .toList(),
                source.position(context));
    }

    @Override
    public Statement visitCreateDomain(TarnParser.CreateDomainContext context) {
        Identifier value = new Identifier("value", false, source.position(context));
        return new CreateDomain(
                name(context.qualifiedName()),
                ColumnBuilder.column(builders, value, context.typeName(), List.of(), context.columnOption(), context),
                source.position(context));
    }

    @Override
    public Statement visitAlterDomain(TarnParser.AlterDomainContext context) {
        AlterDomain.Action action;
        if (context.DEFAULT() != null) {
            action = AlterDomain.Action.SET_DEFAULT;
        } else if (context.NULL_() != null) {
            action = context.DROP() == null ? AlterDomain.Action.ADD_NOT_NULL : AlterDomain.Action.DROP_NOT_NULL;
        } else if (context.CHECK() != null) {
            action = context.VALID() == null ? AlterDomain.Action.ADD_CHECK : AlterDomain.Action.ADD_CHECK_NOT_VALID;
        } else if (context.DROP() != null) {
            action = context.ifExists() == null
                    ? AlterDomain.Action.DROP_CONSTRAINT
                    : AlterDomain.Action.DROP_CONSTRAINT_IF_EXISTS;
        } else {
            action = context.RENAME() == null
                    ? AlterDomain.Action.VALIDATE_CONSTRAINT
                    : AlterDomain.Action.RENAME_CONSTRAINT;
        }
        return new AlterDomain(
                name(context.qualifiedName()),
                action,
                context.identifier().stream().map(builders.names::identifier).toList(),
                builders.expressions.optional(context.expression()),
                source.position(context));
    }

    @Override
    public Statement visitCreateCompositeType(TarnParser.CreateCompositeTypeContext context) {
        return new CreateCompositeType(
                name(context.qualifiedName()),
                context.attribute().stream()
                        .map(attribute -> ColumnBuilder.attribute(builders, attribute))
                        .toList(),
                source.position(context));
    }

    @Override
    public Statement visitAlterCompositeType(TarnParser.AlterCompositeTypeContext context) {
        return builders.alterTable().alterType(context);
    }

    @Override
    public Statement visitCreateEnum(TarnParser.CreateEnumContext context) {
        return new CreateEnum(
                name(context.qualifiedName()),
                context.STRING().stream().map(LiteralBuilder::unquote).toList(),
                source.position(context));
    }

    @Override
    public Statement visitCreateRange(TarnParser.CreateRangeContext context) {
        return new CreateRange(
                name(context.qualifiedName()),
                context.rangeOption().stream()
                        .map(option -> new CreateRange.Attribute(
                                builders.names.identifier(option.getStart()), builders.types.type(option.typeName())))
                        .toList(),
                source.position(context));
    }

    @Override
    public Statement visitAddEnumValue(TarnParser.AddEnumValueContext context) {
        return new AddEnumValue(
                name(context.qualifiedName()),
                context.ifNotExists() != null,
                LiteralBuilder.unquote(context.STRING(0)),
                context.BEFORE() != null,
                context.STRING(1) == null ? null : LiteralBuilder.unquote(context.STRING(1)),
                source.position(context));
    }

    @Override
    public Statement visitRenameEnumValue(TarnParser.RenameEnumValueContext context) {
        return new RenameEnumValue(
                name(context.qualifiedName()),
                LiteralBuilder.unquote(context.STRING(0)),
                LiteralBuilder.unquote(context.STRING(1)),
                source.position(context));
    }

    @Override
    public Statement visitAlterSequence(TarnParser.AlterSequenceContext context) {
        return new AlterSequence(
                name(context.qualifiedName()),
                context.ifExists() != null,
                context.SET() == null
                        ? standaloneOptions(context.sequenceOption())
                        : List.of(persistence(context.UNLOGGED() != null, context)),
                source.position(context));
    }

    /** Builds the options of CREATE SEQUENCE or ALTER SEQUENCE. Only an identity column lists its persistence here. */
    private List<SequenceOption> standaloneOptions(List<TarnParser.SequenceOptionContext> contexts) {
        for (TarnParser.SequenceOptionContext context : contexts) {
            if (context.LOGGED() != null || context.UNLOGGED() != null) {
                throw source.error(context, "sequence option " + keyword(context) + " is not allowed here", null);
            }
        }
        return sequenceOptions(contexts);
    }

    private SequenceOption persistence(boolean unlogged, ParserRuleContext context) {
        return new SequenceOption(SequenceOption.Kind.UNLOGGED, !unlogged, null, null, null, source.position(context));
    }

    ColumnDefinition.Identity identity(TarnParser.IdentityContext context) {
        return new ColumnDefinition.Identity(
                context.ALWAYS() != null, sequenceOptions(context.sequenceOption()), source.position(context));
    }

    List<SequenceOption> sequenceOptions(List<TarnParser.SequenceOptionContext> contexts) {
        Map<SequenceOption.Kind, SequenceOption> options = new LinkedHashMap<>();
        for (TarnParser.SequenceOptionContext context : contexts) {
            SequenceOption option = new SequenceOption(
                    optionKind(context),
                    context.NO() != null || context.LOGGED() != null,
                    context.signedInteger() == null ? null : integer(context.signedInteger()),
                    context.typeName() == null ? null : builders.types.type(context.typeName()),
                    context.qualifiedName() == null ? null : name(context.qualifiedName()),
                    source.position(context));
            if (options.put(option.kind(), option) != null) {
                throw source.error(context, "conflicting or redundant options", null);
            }
        }
        return List.copyOf(options.values());
    }

    private SequenceOption.Kind optionKind(TarnParser.SequenceOptionContext context) {
        if (context.SEQUENCE() != null) {
            if (!keyword(context.identifier()).equals("NAME")) {
                throw source.error(context.identifier(), "expected NAME after SEQUENCE", null);
            }
            return SequenceOption.Kind.SEQUENCE_NAME;
        }
        if (context.LOGGED() != null) {
            return SequenceOption.Kind.UNLOGGED;
        }
        return context.OWNED() != null
                ? SequenceOption.Kind.OWNED_BY
                : SequenceOption.Kind.valueOf(keyword(context.getChild(context.NO() == null ? 0 : 1)));
    }

    private long integer(TarnParser.SignedIntegerContext context) {
        try {
            return Long.parseLong(context.getText().replace("_", ""));
        } catch (NumberFormatException e) {
            ParseException error = ParseException.of(
                    "22003",
                    source.position(context),
                    "value \"" + context.getText() + "\" is out of range for type bigint");
            error.initCause(e);
            throw error;
        }
    }

    @Override
    public Statement visitCreateIndex(TarnParser.CreateIndexContext context) {
        requireDefault(context.tablespace());
        return new CreateIndex(
                context.name == null ? null : name(context.name),
                context.UNIQUE() != null,
                context.ifNotExists() != null,
                name(context.table),
                context.ONLY() != null,
                builders.names.optional(context.method),
                AstBuilder.each(context.indexKey(), this::indexKey),
                builders.names.list(context.identifierList()),
                ConstraintBuilder.nullsDistinct(context.nullsDistinct()),
                builders.expressions.optional(context.where),
                context.ONLINE() != null || context.CONCURRENTLY() != null,
                context.NOWAIT() != null,
                builders.statements.options(context.optionList()),
                source.position(context));
    }

    CreateIndex.Key indexKey(TarnParser.IndexKeyContext context) {
        NullOrder nulls = context.NULLS() == null
                ? NullOrder.UNSPECIFIED
                : context.FIRST() != null ? NullOrder.FIRST : NullOrder.LAST;
        Expression expression = builders.expressions.expression(context.expression());
        SortItem item =
                new SortItem(Collate.strip(expression), context.DESC() != null, nulls, source.position(context));
        return new CreateIndex.Key(
                item,
                context.ASC() != null || context.DESC() != null,
                context.operatorClass == null
                        ? null
                        : new QualifiedName(
                                Stream.concat(
                                                Stream.ofNullable(builders.names.optional(context.schema)),
                                                Stream.of(builders.names.identifier(context.operatorClass)))
                                        .toList(),
                                source.position(context.operatorClass)),
                builders.statements.options(context.optionList()),
                expression instanceof Collate collate ? collate.collation() : null);
    }

    @Override
    public Statement visitCreateTrigger(TarnParser.CreateTriggerContext context) {
        boolean instead = context.INSTEAD() != null;
        boolean valid = context.CONSTRAINT() != null
                ? context.AFTER() != null
                        && context.EACH() != null
                        && context.ROW() != null
                        && context.REFERENCING() == null
                : context.referenced == null && context.deferrability() == null;
        if (!valid || instead != (context.OF() != null)) {
            throw source.error(
                    context,
                    "invalid combination of trigger clauses",
                    "Only a constraint trigger has FROM or DEFERRABLE. It must be AFTER and FOR EACH ROW, without REFERENCING.");
        }
        List<CreateTrigger.Event> events = new ArrayList<>();
        List<Identifier> columns = new ArrayList<>();
        for (TarnParser.TriggerEventContext event : context.triggerEvent()) {
            CreateTrigger.Event kind = CreateTrigger.Event.valueOf(keyword(event.getChild(0)));
            if (events.contains(kind)) {
                throw source.error(event, "duplicate trigger events specified", null);
            }
            events.add(kind);
            event.identifier().forEach(column -> columns.add(builders.names.identifier(column)));
        }
        return new CreateTrigger(
                builders.names.identifier(context.identifier()),
                context.REPLACE() != null,
                context.CONSTRAINT() != null,
                instead
                        ? CreateTrigger.Timing.INSTEAD_OF
                        : context.AFTER() != null ? CreateTrigger.Timing.AFTER : CreateTrigger.Timing.BEFORE,
                events,
                columns,
                name(context.table),
                context.referenced == null ? null : name(context.referenced),
                builders.constraints.deferrability(context.deferrability()),
                context.transitionTable().stream().map(this::transitionTable).toList(),
                context.ROW() != null,
                builders.expressions.optional(context.expression()),
                name(context.function),
                context.triggerArgument().stream().map(this::triggerArgument).toList(),
                source.position(context));
    }

    private CreateTrigger.TransitionTable transitionTable(TarnParser.TransitionTableContext context) {
        String image = keyword(context.identifier(0));
        if (!Set.of("OLD", "NEW").contains(image)) {
            throw source.error(context, "expected OLD or NEW after REFERENCING", null);
        }
        if (context.ROW() != null) {
            throw source.unsupported(context, "naming a row in REFERENCING");
        }
        return new CreateTrigger.TransitionTable(image.equals("OLD"), builders.names.identifier(context.identifier(1)));
    }

    private String triggerArgument(TarnParser.TriggerArgumentContext context) {
        if (context.STRING() != null) {
            return LiteralBuilder.unquote(context.STRING());
        }
        String text = context.getText();
        if (context.label() != null) {
            return builders.names.identifier(context.getStart()).text();
        }
        return text.matches("\\d{1,9}") ? Integer.toString(Integer.parseInt(text)) : text;
    }

    @Override
    public Statement visitDropTrigger(TarnParser.DropTriggerContext context) {
        return new DropTrigger(
                builders.names.identifier(context.identifier()),
                name(context.qualifiedName()),
                context.ifExists() != null,
                source.position(context));
    }

    @Override
    public Statement visitRenameTrigger(TarnParser.RenameTriggerContext context) {
        return new RenameTrigger(
                builders.names.identifier(context.identifier(0)),
                name(context.qualifiedName()),
                builders.names.identifier(context.identifier(1)),
                source.position(context));
    }

    @Override
    public Statement visitCreateExtension(TarnParser.CreateExtensionContext context) {
        Map<Integer, TarnParser.ExtensionOptionContext> options = new LinkedHashMap<>();
        for (TarnParser.ExtensionOptionContext option : context.extensionOption()) {
            if (options.put(option.getStart().getType(), option) != null) {
                throw source.error(option, "conflicting or redundant options", null);
            }
        }
        TarnParser.ExtensionOptionContext schema = options.get(TarnParser.SCHEMA);
        TarnParser.ExtensionOptionContext version = options.get(TarnParser.VERSION);
        return new CreateExtension(
                builders.names.identifier(context.identifier()),
                context.ifNotExists() != null,
                schema == null ? null : builders.names.identifier(schema.identifier()),
                version == null ? null : version(version.extensionVersion()),
                options.containsKey(TarnParser.CASCADE),
                source.position(context));
    }

    @Override
    public Statement visitCreateCollation(TarnParser.CreateCollationContext context) {
        Map<String, String> options = new LinkedHashMap<>();
        for (TarnParser.CollationParameterContext option : context.collationParameter()) {
            if (options.put(builders.names.identifier(option.getStart()).text(), value(option)) != null) {
                throw source.error(option, "conflicting or redundant options", null);
            }
        }
        return new CreateCollation(
                name(context.qualifiedName(0)),
                context.ifNotExists() != null,
                context.FROM() == null ? null : name(context.qualifiedName(1)),
                options,
                source.position(context));
    }

    @Override
    public Statement visitCreateStatistics(TarnParser.CreateStatisticsContext context) {
        return new CreateStatistics(
                context.name == null ? null : name(context.name),
                context.ifNotExists() != null,
                builders.names.list(context.identifierList()),
                AstBuilder.each(context.expression(), builders.expressions::expression),
                name(context.table),
                source.position(context));
    }

    private String value(TarnParser.CollationParameterContext option) {
        if (option.STRING() != null) {
            return LiteralBuilder.unquote(option.STRING());
        } else if (option.label(1) != null) {
            return builders.names.identifier(option.getStop()).text();
        }
        return option.EQUAL() == null ? "true" : option.getStop().getText();
    }

    @Override
    public Statement visitRefreshCollation(TarnParser.RefreshCollationContext context) {
        return new RefreshCollation(name(context.qualifiedName()), source.position(context));
    }

    @Override
    public Statement visitUpdateExtension(TarnParser.UpdateExtensionContext context) {
        return new UpdateExtension(
                QualifiedName.of(builders.names.identifier(context.identifier())),
                context.TO() == null ? null : version(context.extensionVersion()),
                source.position(context));
    }

    private String version(TarnParser.ExtensionVersionContext context) {
        return context.STRING() == null
                ? builders.names.identifier(context.identifier()).text()
                : LiteralBuilder.unquote(context.STRING());
    }

    @Override
    public Statement visitDrop(TarnParser.DropContext context) {
        return new Drop(
                objectType(context.getChild(1)),
                builders.names.qualified(context.qualifiedName()),
                context.ifExists() != null,
                StatementBuilder.behavior(context.dropBehavior()),
                source.position(context));
    }

    @Override
    public Statement visitRename(TarnParser.RenameContext context) {
        ObjectType type = objectType(context.getChild(1));
        if (context.SET() != null && (type == ObjectType.SCHEMA || type == ObjectType.INDEX)) {
            throw source.error(context.SET().getSymbol(), "SET SCHEMA is not allowed in ALTER " + type, null);
        }
        if (context.SET() == null && type == ObjectType.EXTENSION) {
            throw source.error(context.RENAME().getSymbol(), "an extension cannot be renamed", null);
        }
        return new Rename(
                type,
                name(context.qualifiedName()),
                context.ifExists() != null,
                context.SET() != null,
                builders.names.identifier(context.identifier()),
                source.position(context));
    }

    @Override
    public Statement visitAlterIndex(TarnParser.AlterIndexContext context) {
        ColumnTuning tuning =
                context.columnTuning() == null ? null : builders.alterTable().tuning(context.columnTuning());
        if (tuning != null && tuning.kind() != ColumnTuning.Kind.STATISTICS) {
            throw source.error(context.columnTuning(), "only SET STATISTICS applies to a column of an index", null);
        }
        return new AlterIndex(
                name(context.name),
                context.ifExists() != null,
                builders.statements.options(context.optionList()),
                context.RESET() == null ? List.of() : builders.names.list(context.identifierList()),
                tuning == null ? 0 : builders.types.integer(context.EXACT_NUMBER()),
                tuning,
                context.partition == null ? null : name(context.partition),
                source.position(context));
    }

    @Override
    public Statement visitComment(TarnParser.CommentContext context) {
        QualifiedName name = name(context.qualifiedName());
        Identifier member = builders.names.optional(context.identifier());
        if (context.COLUMN() != null) {
            member = name.last();
            name = name.qualifier();
            if (name == null) {
                throw source.error(context.qualifiedName(), "column name must be qualified", null);
            }
        }
        return new Comment(
                context.DOMAIN() == null ? objectType(context.getChild(2)) : ObjectType.DOMAIN,
                name,
                member,
                context.STRING() == null ? null : LiteralBuilder.unquote(context.STRING()),
                source.position(context));
    }

    @Override
    public Statement visitDoBlock(TarnParser.DoBlockContext context) {
        if (context.language != null
                ? !LiteralBuilder.unquote(context.language).equals("plpgsql")
                : context.identifier() != null
                        && !context.identifier().getText().equalsIgnoreCase("plpgsql")) {
            throw ParseException.of("0A000", source.position(context), "DO supports only LANGUAGE plpgsql");
        }
        return new DoBlock(LiteralBuilder.unquote(context.body), source.position(context));
    }

    @Override
    public Statement visitLockTables(TarnParser.LockTablesContext context) {
        LockTables.Mode mode = context.tableLockMode() == null
                ? LockTables.Mode.ACCESS_EXCLUSIVE
                : LockTables.Mode.valueOf(context.tableLockMode().children.stream()
                        .map(word -> word.getText().toUpperCase(Locale.ROOT))
                        .collect(Collectors.joining("_")));
        return new LockTables(
                tables(context.tableOrOnly(), false),
                tables(context.tableOrOnly(), true),
                mode,
                context.NOWAIT() != null,
                source.position(context));
    }

    private List<QualifiedName> tables(List<TarnParser.TableOrOnlyContext> contexts, boolean needsOnly) {
        return contexts.stream()
                .filter(table -> !needsOnly || table.ONLY() != null)
                .map(table -> name(table.qualifiedName()))
                .toList();
    }

    @Override
    public Statement visitTruncate(TarnParser.TruncateContext context) {
        return new Truncate(
                tables(context.tableOrOnly(), false),
                tables(context.tableOrOnly(), true),
                context.RESTART() != null,
                StatementBuilder.behavior(context.dropBehavior()),
                source.position(context));
    }

    @Override
    public Statement visitAnalyze(TarnParser.AnalyzeContext context) {
        return new Analyze(
                context.VACUUM() != null,
                context.analyzeTarget().stream()
                        .map(target -> new Analyze.Target(
                                name(target.qualifiedName()),
                                builders.names.list(target.identifierList()),
                                source.position(target)))
                        .toList(),
                source.position(context));
    }

    private QualifiedName name(TarnParser.QualifiedNameContext context) {
        return builders.names.qualified(context);
    }

    static ObjectType objectType(ParseTree word) {
        return ObjectType.valueOf(keyword(word).replace("MATERIALIZED", "MATERIALIZED_"));
    }

    private static String keyword(ParseTree word) {
        return word.getText().toUpperCase(Locale.ROOT);
    }
}
