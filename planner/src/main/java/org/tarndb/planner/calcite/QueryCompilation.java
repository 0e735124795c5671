package org.tarndb.planner.calcite;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelRoot;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.runtime.CalciteException;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.NamedTable.AsOf;
import org.tarndb.parser.ast.query.TableFunction;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.calcite.schema.AsOfVersion;
import org.tarndb.planner.calcite.schema.TypeMapping;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.optimizer.PhysicalPlanner;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.planner.optimizer.rewrite.ColumnPruner;
import org.tarndb.planner.optimizer.rewrite.JoinOrder;
import org.tarndb.planner.optimizer.rewrite.LogicalRules;
import org.tarndb.planner.optimizer.rewrite.SubqueryRewriter;
import org.tarndb.planner.optimizer.statistics.RowEstimator;
import org.tarndb.planner.optimizer.statistics.TableStatistics;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.view.ReadView;

/**
 * The compilation of one statement: translation, validation, conversion to relational algebra, and optimization. Not
 * thread-safe.
 */
final class QueryCompilation {
    private static final Pattern DIGITS = Pattern.compile("\\d+");
    private static final Pattern LAST_DIGITS = Pattern.compile("\\d+$");

    private final CatalogSchema schema;
    private final PlanContext context;
    private final ParameterInference parameters;
    private final AsOfResolver asOfVersions;
    private final SnapshotResolver tableSnapshots;
    private final Function<TableDef, TableTerms> terms;

    /** Starts compiling a statement. {@code terms} supplies the columns and indexed expressions of each table. */
    QueryCompilation(CatalogSchema schema, PlanContext context, Function<TableDef, TableTerms> terms) {
        this(schema, context, new ParameterInference(context.parameterTypes()), terms);
    }

    /** Starts compiling a statement or a part of one. {@code parameters} is shared by the whole statement. */
    QueryCompilation(
            CatalogSchema schema,
            PlanContext context,
            ParameterInference parameters,
            Function<TableDef, TableTerms> terms) {
        this.schema = schema;
        this.context = context;
        this.parameters = parameters;
        this.asOfVersions = new AsOfResolver(schema, context, parameters);
        this.tableSnapshots = new SnapshotResolver(context);
        this.terms = terms;
    }

    ParameterInference parameters() {
        return parameters;
    }

    Catalog catalog() {
        return schema.catalog();
    }

    /**
     * Resolves the target table of INSERT, UPDATE or DELETE.
     *
     * @throws TarnException UNDEFINED_TABLE, UNDEFINED_SCHEMA or WRONG_OBJECT_TYPE
     */
    TableDef target(QualifiedName name) {
        return TargetResolver.resolve(name, context.schema(), catalog());
    }

    /** Returns the column names of a FROM item, or null if they are not known before validation. */
    @Nullable
    List<String> columnNames(TableReference leaf) {
        if (leaf instanceof NamedTable named) {
            TableDef table = table(named);
            return table == null
                    ? null
                    : table.columns().stream().map(ColumnDef::name).toList();
        }
        return leaf instanceof TableFunction function && SnapshotArguments.isSnapshot(function)
                ? tableSnapshots.relation(function).columnNames()
                : null;
    }

    /** Looks up a table in the catalog version selected by its AS OF clause. Returns null if it does not exist. */
    private @Nullable TableDef table(NamedTable table) {
        AsOf asOf = table.asOf();
        Catalog catalog =
                asOf == null ? catalog() : asOfVersions.version(asOf).view().catalog();
        return catalog.table(fullName(table.name()));
    }

    private TableName fullName(QualifiedName name) {
        List<String> parts = name.texts();
        String schemaName = parts.size() > 1 ? parts.get(parts.size() - 2) : context.schema();
        return new TableName(schemaName, name.last().text());
    }

    /**
     * Returns the Calcite schema path for a table with an AS OF clause.
     *
     * @throws TarnException UNDEFINED_TABLE, UNDEFINED_SCHEMA or VERSION_NOT_AVAILABLE
     */
    List<String> path(QualifiedName name, AsOf asOf) {
        TableName full = fullName(name);
        if (!full.schema().equals(Catalog.INFORMATION_SCHEMA)) {
            TargetResolver.resolve(
                    name, context.schema(), asOfVersions.version(asOf).view().catalog());
        }
        return CatalogSchema.asOfPath(asOfVersions.indexOf(asOf), full);
    }

    /**
     * Returns the Calcite schema path for a {@code snapshot(...)} call.
     *
     * @throws TarnException if the arguments are invalid or the table snapshot cannot be opened
     */
    List<String> path(TableFunction snapshot) {
        return tableSnapshots.path(snapshot);
    }

    PlannedQuery plan(QueryPlanner.Translation translation) {
        SqlNode query = translation.translate(this);
        query.accept(new ParameterInference.NumericParameters(parameters));
        Set<String> realNames = collectRealNames(query);
        SqlToRel conversion = new SqlToRel(
                schema.with(asOfVersions.versions(), tableSnapshots.relations()), context.schema(), parameters);
        try {
            SqlNode validated = conversion.validate(query);
            RelRoot root = conversion.toRel(validated);
            Plan plan = optimize(root.project());
            return new PlannedQuery(
                    plan, columns(root, conversion.origins(validated), realNames), parameters.resolveAll());
        } catch (CalciteException e) {
            throw new ValidationErrors(catalog(), context.schema(), query).translate(e);
        } catch (TarnException e) {
            throw e;
        } catch (RuntimeException e) {
            // Any other Calcite failure is a bug, and its message would not help the user.
            throw new TarnException(ErrorCode.INTERNAL_ERROR, "could not plan statement", e)
                    .withHint("This is a bug in Tarn. Please report it with the statement that caused it.");
        }
    }

    /**
     * Converts a statement to relational algebra without optimizing it.
     *
     * @throws TarnException if validation fails
     */
    RelNode toRel(QueryPlanner.Translation translation) {
        SqlNode query = translation.translate(this);
        SqlToRel conversion = new SqlToRel(schema, context.schema(), parameters);
        try {
            return conversion.toRel(conversion.validate(query)).rel;
        } catch (CalciteException e) {
            throw new ValidationErrors(catalog(), context.schema(), query).translate(e);
        }
    }

    private Plan optimize(RelNode converted) {
        List<ReadView> asOfViews =
                asOfVersions.versions().stream().map(AsOfVersion::view).toList();
        TableStatistics statistics = new TableStatistics(context.view(), asOfViews, terms);
        RelNode rel = LogicalRules.apply(SubqueryRewriter.rewrite(converted));
        rel = new JoinOrder(new RowEstimator(statistics)).apply(rel);
        rel = LogicalRules.apply(ColumnPruner.prune(rel));
        return new PhysicalPlanner(statistics, new RowEstimator(statistics), context.access()).plan(rel);
    }

    private static List<ResultColumn> columns(
            RelRoot root, List<@Nullable List<String>> origins, Set<String> realNames) {
        List<ResultColumn> columns = new ArrayList<>();
        List<RelDataTypeField> fields = root.validatedRowType.getFieldList();
        for (int i = 0; i < fields.size(); i++) {
            columns.add(column(fields.get(i), i < origins.size() ? origins.get(i) : null, realNames));
        }
        return columns;
    }

    /** Builds the metadata of a result column. {@code origin} ends in schema, table and column, or is null. */
    private static ResultColumn column(RelDataTypeField field, @Nullable List<String> origin, Set<String> realNames) {
        SqlType type = TypeMapping.fromCalcite(field.getType());
        boolean nullable = field.getType().isNullable();
        if (origin == null || origin.size() < 3) {
            String label = label(field.getName(), field.getName(), realNames);
            return new ResultColumn(label, label, type, nullable, null);
        }
        int last = origin.size() - 1;
        String column = origin.get(last);
        String schema = origin.get(last - 2);
        TableName table = CatalogSchema.isSnapshotSchema(schema) ? null : new TableName(schema, origin.get(last - 1));
        return new ResultColumn(label(field.getName(), column, realNames), column, type, nullable, table);
    }

    /**
     * Returns the label of a result column. Calcite makes duplicate names unique by appending a number, as in
     * {@code id0}. This method removes the number unless it is part of a real name.
     *
     * @param column the name of the source column, if known
     * @param realNames the identifiers in the statement and the column names of its tables
     */
    private static String label(String name, String column, Set<String> realNames) {
        if (realNames.contains(name)) {
            return name;
        }
        if (name.startsWith("EXPR$")) { // Calcite's name for an expression without an alias
            return name.toLowerCase(Locale.ROOT);
        }
        if (name.startsWith(column)
                && DIGITS.matcher(name.substring(column.length())).matches()) {
            return column;
        }
        String unnumbered = LAST_DIGITS.matcher(name).replaceFirst("");
        return realNames.contains(unnumbered) ? unnumbered : name;
    }

    private Set<String> collectRealNames(SqlNode query) {
        Set<String> names = SqlNodes.collectNames(query);
        Set<String> tables = new HashSet<>(names);
        addColumns(catalog(), tables, names);
        tableSnapshots.relations().forEach(relation -> names.addAll(relation.columnNames()));
        asOfVersions.versions().forEach(version -> addColumns(version.view().catalog(), tables, names));
        return names;
    }

    private static void addColumns(Catalog catalog, Set<String> tables, Set<String> names) {
        for (TableDef table : catalog.tables()) {
            if (tables.contains(table.name().name())) {
                table.columns().forEach(column -> names.add(column.name()));
            }
        }
    }
}
