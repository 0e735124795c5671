package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.statement.CreateStatistics;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.catalog.PgStatistics;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.Dependency;
import org.tarndb.storage.catalog.Namespace;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.StatisticsDef;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.txn.lock.LockMode;

/** The handler of statistics objects, with CREATE STATISTICS. */
public final class StatisticsHandler extends ObjectHandler<StatisticsDef> {
    private static final int MAX_KEYS = 8;
    private static final String CLAUSE = "statistics expressions";

    StatisticsHandler() {
        super(ObjectKind.STATISTICS, StatisticsDef.class);
    }

    public static void create(DdlContext ddl, CreateStatistics node) {
        TableDef table = lockTable(ddl, node.table());
        ObjectName name = node.name() == null ? chooseName(ddl, table, node) : ddl.nameForCreate(node.name(), false);
        if (node.ifNotExists() && !ddl.schema().tryReserveName(Namespace.STATISTICS, name)) {
            ddl.skipExisting(ErrorCode.DUPLICATE_OBJECT, "statistics object \"" + name.name() + "\"");
            return;
        }
        if (node.keys().size() > MAX_KEYS) {
            throw errorAt(
                    node, ErrorCode.LIMIT_EXCEEDED, "cannot have more than " + MAX_KEYS + " columns in statistics");
        }
        ddl.lockUsed(table, name);
        SortedSet<Integer> columns = new TreeSet<>();
        Set<StoredSql> expressions = new LinkedHashSet<>();
        for (Expression key : node.keys()) {
            BindContext context = ddl.newBindContext();
            Expr value = new ExpressionBinder(context, RowScope.of(table), CLAUSE).bind(key);
            StoredSql sql = ObjectReferences.overTable(key, table, context);
            if (ObjectReferences.hasWholeRow(sql, table, context.tree())
                    || sql.uses().stream()
                            .noneMatch(used -> used.kind() == ObjectKind.COLUMN && used.id() == table.id())) {
                throw StatementErrors.unsupported("statistics on a whole row or a constant", key);
            }
            if (!value.type().isComparable() && node.keys().size() > 1) {
                throw StatementErrors.unsupported("statistics on type " + value.type() + ", which has no order,", key);
            }
            boolean isNew = key instanceof ColumnReference && value instanceof ColumnRef column
                    ? columns.add(table.columnNumber(column.index()))
                    : expressions.add(ddl.lockUses(sql, name, context.names().catalog()));
            if (!isNew) {
                throw errorAt(
                        key, ErrorCode.DUPLICATE_COLUMN, "duplicate column or expression in statistics definition");
            }
        }
        List<String> kinds = kinds(node, !expressions.isEmpty());
        ddl.own(ddl.schema()
                .createObject(id -> new StatisticsDef(
                        id, name, table.id(), List.copyOf(columns), List.copyOf(expressions), kinds)));
    }

    private static TableDef lockTable(DdlContext ddl, QualifiedName name) {
        ObjectType type = ddl.actualType(name, ObjectType.TABLE);
        if (ddl.lock(name, type, false, LockMode.SHARE_UPDATE_EXCLUSIVE) instanceof TableDef table) {
            return table;
        }
        throw errorAt(name, ErrorCode.WRONG_OBJECT_TYPE, "cannot define statistics for relation \"" + name + "\"");
    }

    private static ObjectName chooseName(DdlContext ddl, TableDef table, CreateStatistics node) {
        String schema = table.name().schema();
        if (!table.name().isTemporary()) {
            ddl.session().authorizer().requireOnSchema(schema, Privilege.CREATE);
        }
        String base = table.name().name() + "_"
                + String.join(
                        "_",
                        Lists.map(
                                node.keys(),
                                key -> key instanceof ColumnReference column
                                        ? column.name().last().text()
                                        : "expr"));
        for (int i = 0; ; i++) {
            String suffix = i == 0 ? "_stat" : "_stat" + i;
            ObjectName name =
                    new ObjectName(schema, Identifier.truncate(base, Identifier.MAX_BYTES - suffix.length()) + suffix);
            if (ddl.schema().tryReserveName(Namespace.STATISTICS, name)) {
                return name;
            }
        }
    }

    private static List<String> kinds(CreateStatistics node, boolean hasExpression) {
        List<String> requested = Lists.map(node.kinds(), Identifier::text);
        for (Identifier kind : node.kinds()) {
            if (!StatisticsDef.KINDS.contains(kind.text())) {
                throw errorAt(kind, ErrorCode.SYNTAX_ERROR, "unrecognized statistics kind \"" + kind + "\"");
            }
        }
        if (node.keys().size() > 1) {
            return Lists.filter(StatisticsDef.KINDS, kind -> requested.isEmpty() || requested.contains(kind));
        } else if (!hasExpression) {
            throw errorAt(node, ErrorCode.INVALID_OBJECT_DEFINITION, "extended statistics require at least 2 columns");
        } else if (!requested.isEmpty()) {
            throw StatementErrors.unsupported("a kind of statistics on a single expression", node);
        }
        return List.of();
    }

    /** Checks that the expressions that read a column remain valid if its definition changes. */
    static void validate(DdlContext ddl, TableDef table, int ordinal, ColumnDef changed) {
        for (Dependency edge : ddl.catalog().dependentsOf(ObjectAddress.column(table, ordinal))) {
            if (ddl.catalog().object(edge.dependent().id()) instanceof StatisticsDef statistics) {
                List<ColumnDef> columns = new ArrayList<>(table.columns());
                columns.set(
                        ordinal, columns.get(ordinal).withType(changed.type()).withDomain(changed.domain()));
                RowScope row = RowScope.of(TableDef.builder(table.id(), table.name())
                        .columns(columns)
                        .build());
                BindContext context = ddl.forStoredSql().newBindContext();
                for (String sql : statistics.expressionTexts(ddl.catalog())) {
                    context.inStoredSql(() ->
                            new ExpressionBinder(context, row, CLAUSE).bind(new SqlParser().parseExpression(sql)));
                }
            }
        }
    }

    @Override
    boolean exists(NameResolver names, QualifiedName name) {
        return names.find(Namespace.STATISTICS, name) != null;
    }

    @Override
    SchemaObject resolve(NameResolver names, QualifiedName name) {
        SchemaObject found = names.find(Namespace.STATISTICS, name);
        if (found == null) {
            throw errorAt(name, ErrorCode.UNDEFINED_OBJECT, "statistics object \"" + name + "\" does not exist");
        }
        names.path().requireUsage(List.of(found.name().schema(), found.name().name()), names.catalog());
        return found;
    }

    @Override
    void dump(StatisticsDef object, DdlScript script) {
        PgStatistics statistics = new PgStatistics(object, script.catalog);
        script.add(
                DdlScript.Section.DEFERRED,
                statistics.definition(
                        DdlGenerator.name(object), DdlGenerator.name(statistics.table()), script.ddl.definitions));
    }
}
