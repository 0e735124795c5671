package org.tarndb.planner.analyzer.query;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.query.DerivedTable;
import org.tarndb.parser.ast.query.Join;
import org.tarndb.parser.ast.query.JsonTable;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.SetOperation;
import org.tarndb.parser.ast.query.TableFunction;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.query.TableReference.TableAlias;
import org.tarndb.parser.ast.query.TableReferenceVisitor;
import org.tarndb.planner.algebra.AsOfVersion;
import org.tarndb.planner.algebra.CatalogTable;
import org.tarndb.planner.algebra.OperatorRel;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.DomainBinder;
import org.tarndb.planner.analyzer.ExpressionDomains;
import org.tarndb.planner.analyzer.JoinTree;
import org.tarndb.planner.analyzer.LockClauses;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.PrivilegeCollector;
import org.tarndb.planner.analyzer.RowPolicies;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.SnapshotArguments;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.SyntaxCache;
import org.tarndb.planner.analyzer.WriteTarget;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.catalog.LargeObjectTables;
import org.tarndb.planner.catalog.SystemRelation;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.scan.CursorLookup;
import org.tarndb.planner.exec.scan.ParameterScan;
import org.tarndb.planner.exec.scan.TableColumns;
import org.tarndb.planner.exec.scan.UnpopulatedScan;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Coalesce;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.RowField;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.expr.Unsupported;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.function.Variables;
import org.tarndb.planner.optimizer.rewrite.Rels;
import org.tarndb.planner.system.InformationSchema;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.PolicyDef;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.SqlType;

/**
 * The analyzer for the items of a FROM clause.
 *
 * @param lateral the environment of a LATERAL item, in which the items to its left are outer rows
 * @param outerJoin the lateral environment of the nearest enclosing outer join, or else {@code environment}
 * @param locks the locking clauses of the query, which see each item in FROM order
 */
record FromAnalyzer(Environment environment, Environment lateral, Environment outerJoin, LockClauses locks)
        implements TableReferenceVisitor<FromItem> {
    FromAnalyzer(Environment environment, LockClauses locks) {
        this(environment, environment, environment, locks);
    }

    /** Analyzes a FROM list. An empty list has one row without columns. */
    FromItem analyze(List<TableReference> items) {
        if (items.isEmpty()) {
            return new FromItem(environment.compilation().values(List.of(List.of())), new RowScope(), false);
        }
        TableReference joined = items.get(0);
        for (int i = 1; i < items.size(); i++) {
            TableReference right = items.get(i);
            joined = new Join(Join.Type.CROSS, false, joined, right, null, List.of(), right.position());
        }
        return analyze(joined);
    }

    private FromItem analyze(TableReference item) {
        environment.context().enter();
        try {
            FromItem analyzed = item.accept(this);
            environment.context().tree().record(item).columns =
                    Objects.requireNonNull(analyzed.row().columns(null));
            return analyzed;
        } finally {
            environment.context().exit();
        }
    }

    @Override
    public FromItem visitNamedTable(NamedTable node) {
        Map<NamedTable, WriteTarget> targets = environment.context().targets();
        WriteTarget target = targets.isEmpty() ? null : targets.get(node);
        if (target != null) {
            return scan(target, node);
        }
        TableAlias alias = FromItem.alias(node.alias(), node.name());
        CommonTableDefinition common = node.name().isSimple() && node.asOf() == null
                ? environment.commonTables().get(node.name().last().text())
                : null;
        if (common != null) {
            locks.skip(alias.name().text(), "a WITH query");
            FromItem item = FromItem.of(common.read(node, environment), alias, null, node, environment);
            common.restrictStar(node, item.row());
            return new FromItem(item.rel(), item.row(), environment.defining().contains(common));
        }
        Variables.Table transition = environment.context().transitionTable(node.name());
        if (transition != null && node.asOf() == null) {
            locks.skip(alias.name().text(), "a transition table");
            return FromItem.of(transitionTable(transition, node), alias, null, node, environment);
        }
        QueryCompilation compilation = environment.compilation();
        AsOfVersion version = node.asOf() == null ? null : compilation.version(node.asOf());
        NameResolver current = environment.context().names();
        if (version != null
                && environment.context().isStoredSql()
                && !environment.context().isDefinition()
                && current.find(node.name()) instanceof TableDef table) {
            return earlierVersion(table, node, version);
        }
        NameResolver names = version == null ? current : new NameResolver(version.catalog(), current.path());
        ObjectName name = names.resolve(node.name());
        environment.context().tree().addRelation(node.name(), name);
        VirtualTable system = compilation.sources().findSystemView(name);
        if (system != null) {
            return systemView(system, name, names, version, node);
        }
        SchemaObject object = names.catalog().object(name);
        SchemaObject relation = object != null && object.kind().hasRows() ? object : names.requireRelation(node.name());
        if (relation instanceof TableDef table && table.isPopulated()) {
            return scan(table, version, RowScope.of(node, table));
        }
        return otherRelation(relation, Objects.requireNonNull(object), name, version, node);
    }

    private FromItem systemView(
            VirtualTable system, ObjectName name, NameResolver names, @Nullable AsOfVersion version, NamedTable node) {
        TableAlias alias = FromItem.alias(node.alias(), node.name());
        locks.reject(
                alias.name().text(),
                name.schema().equals(Catalog.INFORMATION_SCHEMA)
                        ? ErrorCode.WRONG_OBJECT_TYPE
                        : ErrorCode.FEATURE_NOT_SUPPORTED,
                "system view \"" + name.name() + "\"");
        SearchPath path = names.path();
        environment
                .context()
                .privileges()
                .addSystemView(catalog ->
                        new NameResolver(catalog, path).resolve(node.name()).equals(name));
        if (version != null
                && SystemRelation.find(name.name()) != null
                && (Objects.requireNonNull(SystemRelation.find(name.name())).query() != null
                        || LargeObjectTables.VIEWS.containsKey(name.name()))) {
            throw StatementErrors.unsupported("AS OF on this view", node);
        }
        return FromItem.of(
                systemView(version == null ? system : system.asOf(version), name),
                alias,
                name.schema(),
                node,
                () -> InformationSchema.rowType(name),
                null,
                environment);
    }

    /** Reads a view, a sequence or a materialized view that is not populated. */
    private FromItem otherRelation(
            SchemaObject relation,
            SchemaObject object,
            ObjectName name,
            @Nullable AsOfVersion version,
            NamedTable node) {
        TableAlias alias = FromItem.alias(node.alias(), node.name());
        String label = alias.name().text();
        PrivilegeCollector privileges = environment.context().privileges();
        privileges.add(object, Privilege.SELECT, environment.context().tree().reads(), null);
        if (relation instanceof TableDef table) {
            locks.reject(label, ErrorCode.WRONG_OBJECT_TYPE, table.describe());
            RelNode scan = OperatorRel.leaf(environment.compilation().cluster(), new UnpopulatedScan(table), List.of());
            return FromItem.of(
                    AnalyzedQuery.of(scan, RowScope.columnsOf(table)),
                    alias,
                    node.alias() == null ? name.schema() : null,
                    node,
                    table::rowType,
                    null,
                    environment);
        }
        if (version != null) {
            throw StatementErrors.unsupported("AS OF on a view", node);
        }
        if (object instanceof SequenceDef sequence) {
            locks.reject(label, ErrorCode.WRONG_OBJECT_TYPE, sequence.describe());
        }
        LockClauses inner = locks.forView(label, (ViewDef) relation, environment.context());
        AnalyzedQuery query = privileges.inView(relation, () -> expand((ViewDef) relation, inner));
        FromItem item = FromItem.of(
                query,
                alias,
                node.alias() == null ? name.schema() : null,
                node,
                () -> object instanceof ViewDef ? relation.rowType() : null,
                null,
                environment);
        return withLocks(item, query, inner);
    }

    /** Reads a table for stored SQL, which has its current names. A column that has changed its type has no name. */
    private FromItem earlierVersion(TableDef current, NamedTable node, AsOfVersion version) {
        TableDef table = version.catalog().table(current.id());
        if (table == null || !table.isPopulated()) {
            throw errorAt(node, ErrorCode.UNDEFINED_TABLE, current.describe() + " did not exist at that point");
        }
        RowScope.Relation named = RowScope.of(node, current).relations().get(0);
        List<Identifier> labels = new ArrayList<>();
        for (ColumnDef column : table.columns()) {
            int ordinal = current.ordinalOfSameColumn(table, labels.size());
            boolean kept = ordinal >= 0 && current.columns().get(ordinal).type().equals(column.type());
            labels.add(Identifiers.of(kept ? named.columns().get(ordinal).label() : "\0" + labels.size()));
        }
        RowScope row = RowScope.of(
                node, new TableAlias(FromItem.alias(node.alias(), node.name()).name(), labels, node.position()), table);
        for (OutputColumn column : named.columns()) {
            if (Lists.noneMatch(labels, label -> label.text().equals(column.label()))) {
                row.addAbsent(column.label(), "column \"" + column.column().name() + "\" of " + current.describe());
            }
        }
        return scan(table, version, row);
    }

    private FromItem scan(TableDef table, @Nullable AsOfVersion version, RowScope row) {
        if (version != null) {
            row.setVersion(version.catalog());
        }
        BindContext context = environment.context();
        RowPolicies policies = context.policiesOf(table, environment.compilation());
        context.privileges()
                .add(
                        table,
                        Privilege.SELECT,
                        context.tree().reads(),
                        policies,
                        version == null ? null : version.catalog());
        boolean locked = locks.lockTable(row, context, policies);
        RowScope.Relation relation = row.relations().get(0);
        RelNode rows =
                rowsOf(table, version, relation.source() instanceof NamedTable named && named.only(), relation.name());
        return new FromItem(policies == null ? rows : visibleRows(rows, row, policies, locked), row, false);
    }

    private static RelNode visibleRows(RelNode rows, RowScope row, RowPolicies policies, boolean locked) {
        Expr visible = policies.filter(
                locked
                        ? List.of(PolicyDef.Command.UPDATE, PolicyDef.Command.SELECT)
                        : List.of(PolicyDef.Command.SELECT));
        if (locked || Subquery.isVolatileInRecheck(visible)) {
            row.where(Call.of(Intrinsic.IS_TRUE, SqlType.BOOLEAN, visible)); // A newer version must pass it first.
        }
        // Unlike a join, a plain filter precedes the conditions that move below the barrier.
        return Literal.TRUE.equals(visible) ? rows : OperatorRel.barrier(Rels.filter(rows, visible));
    }

    private RelNode rowsOf(TableDef table, @Nullable AsOfVersion version, boolean only, @Nullable String alias) {
        RelNode rows = environment
                .compilation()
                .scan(new CatalogTable(table, environment.context().names().catalog(), version, alias));
        return only && table.isPartitioned() ? Rels.filter(rows, Literal.FALSE) : rows;
    }

    private static FromItem withLocks(FromItem item, AnalyzedQuery query, LockClauses inner) {
        if (query.merged() == null) {
            inner.markUnmerged(item.row());
        }
        return item;
    }

    private AnalyzedQuery transitionTable(Variables.Table table, NamedTable node) {
        environment.context().privileges().dependOnCatalog(); // DDL can change the types of its columns.
        List<ResultColumn> columns = table.columns().stream()
                .map(column -> column.refresh(environment.context().names().catalog()))
                .map(column -> ResultColumn.of(column.name(), column.type()).withDomain(column.domain()))
                .toList();
        ParameterScan scan = new ParameterScan(
                node.name().toString(),
                table.parameter(),
                columns.stream().map(ResultColumn::type).toList());
        return AnalyzedQuery.of(OperatorRel.leaf(environment.compilation().cluster(), scan, List.of()), columns);
    }

    private FromItem scan(WriteTarget target, NamedTable node) {
        Expr cursor = environment.context().cursorOf(node);
        if (cursor != null) {
            TableDef table = target.table();
            List<Integer> columns = IntStream.range(0, table.columns().size() + 2)
                    .mapToObj(field -> TableColumns.ofField(table, field))
                    .toList();
            RelNode row = OperatorRel.leaf(
                    environment.compilation().cluster(), CursorLookup.of(table, cursor, columns), List.of(cursor));
            return new FromItem(restrict(row, target.policies()), target.scanScope(node), false);
        }
        ViewDef triggered = target.triggeredView();
        RelNode rows = triggered == null
                ? restrict(
                        rowsOf(
                                target.table(),
                                null,
                                target.base() == null && node.only(),
                                node.alias() == null
                                        ? null
                                        : node.alias().name().text()),
                        target.policies())
                : asScan(triggered);
        for (WriteTarget level : target.views()) {
            rows = environment.subqueries().filter(rows, level.condition());
            rows = level.view().isSecurityBarrier() ? barrier(rows, level.view()) : rows;
        }
        return new FromItem(rows, target.scanScope(node), false);
    }

    /** Applies the policies of a statement's target. No row passes before {@link RowPolicies#restrictScan}. */
    private static RelNode restrict(RelNode rows, @Nullable RowPolicies policies) {
        if (policies == null) {
            return rows;
        }
        OperatorRel barrier = OperatorRel.barrier(Rels.filter(rows, Literal.FALSE));
        policies.setScan(condition -> barrier.replaceInput(0, Rels.filter(rows, condition)));
        return barrier;
    }

    private RelNode barrier(RelNode rows, ViewDef view) {
        environment.context().useBarrier(view);
        return OperatorRel.barrier(rows);
    }

    /** Returns the rows of a view, with placeholders for the encoded key and row that the scan of a table has. */
    private RelNode asScan(ViewDef view) {
        AnalyzedQuery query = environment.context().privileges().inView(view, () -> expand(view, LockClauses.none()));
        List<Expr> values = new ArrayList<>(OutputColumn.exprs(query.columns()));
        values.addAll(Collections.nCopies(2, new Literal(SqlType.BYTEA, new byte[0])));
        return environment.subqueries().project(query.input(), values);
    }

    private AnalyzedQuery systemView(VirtualTable view, ObjectName name) {
        SystemRelation declared = SystemRelation.find(view.name());
        if (declared != null && declared.query() != null) {
            return derive(declared, SyntaxCache.query(declared.query()), name);
        }
        String stored = LargeObjectTables.VIEWS.get(view.name());
        if (declared != null && stored != null) {
            PrivilegeCollector privileges = environment.context().privileges();
            privileges.dependOnCatalog();
            TableDef table = environment.context().names().catalog().table(LargeObjectTables.OBJECTS);
            if (table != null) {
                return privileges.inView(
                        SystemRelation.isRestricted(view.name()) ? privileges.view() : table,
                        () -> derive(declared, SyntaxCache.query(stored), name));
            }
        }
        return AnalyzedQuery.of(
                environment
                        .compilation()
                        .scan(view.readThrough(
                                environment.context().privileges().view())),
                view.columns().stream()
                        .map(column -> new ResultColumn(column.name(), column.name(), column.type(), true, name)
                                .withDomain(column.domain()))
                        .toList());
    }

    /** Expands a system view that is defined by a query, whose outputs are matched by name. */
    private AnalyzedQuery derive(SystemRelation view, Query definition, ObjectName name) {
        BindContext context = environment.context();
        AnalyzedQuery query = context.inStoredSql(
                () -> new QueryAnalyzer(Environment.root(environment.compilation())).analyzeTyped(definition));
        List<OutputColumn> columns = new ArrayList<>();
        for (SystemRelation.Column column : view.columns()) {
            OutputColumn output = RowScope.find(query.columns(), Identifiers.of(column.name()));
            columns.add(new OutputColumn(
                    output == null
                            ? new Literal(column.type(), column.constant())
                            : context.coercer().coerce(output.expr(), column.type()),
                    new ResultColumn(column.name(), column.name(), column.type(), true, name)
                            .withDomain(column.domain())));
        }
        return new AnalyzedQuery(query.input(), columns);
    }

    private AnalyzedQuery expand(ViewDef view, LockClauses inner) {
        Query definition =
                SyntaxCache.query(environment.context().names().catalog().queryOf(view));
        AnalyzedQuery query = environment
                .context()
                .inStoredSql(
                        view.query(),
                        () -> new QueryAnalyzer(Environment.root(environment.compilation()), inner)
                                .analyzeTyped(definition));
        if (view.isSecurityBarrier()) {
            query = AnalyzedQuery.of(
                    barrier(query.toRel(environment.subqueries()), view), OutputColumn.columns(query.columns()));
        }
        List<OutputColumn> columns = new ArrayList<>();
        for (int i = 0; i < view.columns().size(); i++) {
            columns.add(OutputColumn.ofView(
                    view, view.name(), i, query.columns().get(i).expr()));
        }
        return query.withColumns(columns);
    }

    @Override
    public FromItem visitDerivedTable(DerivedTable node) {
        if (node.join() != null) {
            for (SelectItem item : ((Select) node.query()).items()) {
                environment
                        .context()
                        .tree()
                        .of(item instanceof SelectItem.SelectExpression column ? column.expression() : item)
                        .isListed = true;
            }
        }
        String label = node.alias() == null ? null : node.alias().name().text();
        LockClauses inner = node.join() == null ? locks.forSubquery(label) : locks.forAliasedJoin();
        if (node.lateral()) {
            inner.mergeOnlyIf(this::canMergeLateral);
        }
        QueryAnalyzer analyzer = node.join() != null
                ? QueryAnalyzer.ofAliasedJoin(environment, lateral, inner)
                : new QueryAnalyzer(node.lateral() ? lateral : environment, inner);
        AnalyzedQuery query = analyzer.analyzeTyped(node.query());
        if (node.join() != null) {
            locks.skip(label, "a join");
        }
        FromItem item = FromItem.of(query, node.alias(), null, node, environment);
        if (node.lateral()
                && node.query() instanceof SetOperation union
                && union.operator() == SetOperation.Operator.UNION
                && union.all()) {
            // PostgreSQL runs some of the branches again, and may then return the row of another branch.
            List<Expr> references = new ArrayList<>();
            collectLateralReferences(item.rel(), references);
            item.row()
                    .where(new Unsupported(
                            "rechecking a concurrently updated row for a LATERAL UNION ALL", references));
        }
        return withLocks(item, query, inner);
    }

    private void collectLateralReferences(RelNode rel, List<Expr> references) {
        for (Expr expr : Rels.expressions(rel)) {
            Exprs.forEach(expr, part -> {
                if (isLateralReference(part, lateral)) {
                    references.add(part);
                }
            });
        }
        rel.getInputs().forEach(input -> collectLateralReferences(input, references));
    }

    /** Applies PostgreSQL's rule that no lateral reference of a merged subquery may leave a join that is not inner. */
    private boolean canMergeLateral(JoinTree tree, List<Expr> outputs) {
        Predicate<Expr> leavesOuterJoin = expr -> isLateralReference(expr, outerJoin);
        return !environment
                        .subqueries()
                        .conditionsContain(tree.conjuncts(true), expr -> isLateralReference(expr, lateral))
                && !environment.subqueries().conditionsContain(tree.conjuncts(false), leavesOuterJoin)
                && outputs.stream().noneMatch(output -> Exprs.contains(tree.expand(output), leavesOuterJoin));
    }

    /** Returns whether an expression is a reference to an item of this FROM clause that an environment can see. */
    private boolean isLateralReference(Expr expr, Environment visible) {
        for (OuterRow row = visible.outer(); row != null && row != environment.outer(); row = row.parent()) {
            if (expr instanceof CorrelationRef reference && reference.correlationId() == row.id()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public FromItem visitTableFunction(TableFunction node) {
        TableFunctionAnalyzer analyzer = new TableFunctionAnalyzer(lateral, node);
        AnalyzedQuery results = analyzer.analyze();
        AnalyzedQuery query = analyzer.expandRows(results);
        TableAlias alias = FromItem.alias(node.alias(), TableFunctionAnalyzer.defaultName(node));
        if (SnapshotArguments.isSnapshot(node)) {
            locks.reject(alias.name().text(), ErrorCode.FEATURE_NOT_SUPPORTED, "a table snapshot");
        }
        locks.skip(alias.name().text(), "a function");
        SqlType rowType = null;
        List<OutputColumn> columns = new ArrayList<>(query.columns());
        for (int i = 0; i < query.columns().size(); i++) {
            if (query.columns().get(i).expr() instanceof RowField field) {
                SqlType row = field.row().type();
                columns.set(i, columns.get(i).withField(field));
                rowType = (!row.isPseudoType() || row.isSystemRow())
                                && row.fields().size() == query.columns().size()
                        ? row
                        : null;
            }
        }
        SqlType wholeRow = rowType;
        DomainDef.Use domain = rowType == null ? null : results.columns().get(0).domain();
        return FromItem.of(
                new AnalyzedQuery(query.input(), columns), alias, null, node, () -> wholeRow, domain, environment);
    }

    @Override
    public FromItem visitJsonTable(JsonTable node) {
        TableAlias alias =
                FromItem.alias(node.alias(), QualifiedName.of(new Identifier("json_table", false, node.position())));
        locks.skip(alias.name().text(), "a function");
        return FromItem.of(new JsonTableAnalyzer(lateral, node).analyze(), alias, null, node, environment);
    }

    @Override
    public FromItem visitJoin(Join node) {
        JoinRelType type = switch (node.type()) {
            case CROSS, INNER -> JoinRelType.INNER;
            case LEFT -> JoinRelType.LEFT;
            case RIGHT -> JoinRelType.RIGHT;
            case FULL -> JoinRelType.FULL;
        };
        FromItem left = side(lateral, type, type.generatesNullsOnLeft()).analyze(node.left());
        OuterRow leftRow =
                new OuterRow(new QueryScope(lateral, left.row(), "the FROM clause of their own query level"), true);
        FromItem right = side(lateral.withOuter(leftRow), type, type.generatesNullsOnRight())
                .analyze(node.right());
        environment.compilation().countRelation();

        int leftWidth = left.row().width();
        // Copying the scope of each join in a chain would take quadratic time.
        // The scope of a table that the statement modifies must stay unchanged.
        boolean extendsLeft =
                (node.left() instanceof Join || environment.context().targets().isEmpty())
                        && node.on() != null
                        && !type.generatesNullsOnLeft()
                        && !environment.context().tree().isComplete();
        RowScope row = extendsLeft ? left.row() : new RowScope();
        List<OutputColumn> leftColumns = extendsLeft ? List.of() : row.append(left.row(), type.generatesNullsOnLeft());
        List<OutputColumn> rightColumns = row.append(right.row(), type.generatesNullsOnRight());
        BindContext.checkLimit(row.width(), BindContext.MAX_COLUMNS, "columns in a join");
        Expr condition = node.on() != null
                ? environment.binder(row, "JOIN conditions").bindCondition(node.on())
                : mergeColumns(node, row, leftColumns, rightColumns);
        if (!leftRow.values().isEmpty() && type.generatesNullsOnLeft()) {
            throw errorAt(
                    node,
                    ErrorCode.INVALID_COLUMN_REFERENCE,
                    "the join type must be INNER or LEFT for a LATERAL reference");
        }
        List<JoinTree.Side> nullable = new ArrayList<>();
        if (type.generatesNullsOnLeft()) {
            nullable.add(new JoinTree.Side(0, leftWidth));
        }
        if (type.generatesNullsOnRight()) {
            nullable.add(new JoinTree.Side(leftWidth, row.width()));
        }
        if (!leftRow.values().isEmpty()) {
            row.joinTree().rewrite(leftRow::resolve);
        }
        environment.subqueries().addCondition(row.joinTree(), condition, nullable);
        return new FromItem(
                join(left.rel(), right.rel(), leftRow, condition, type),
                row,
                left.readsWorkTable() || right.readsWorkTable());
    }

    private FromAnalyzer side(Environment sideLateral, JoinRelType type, boolean nullExtended) {
        Environment nearest = type.isOuterJoin() ? lateral : outerJoin;
        return nullExtended
                ? new FromAnalyzer(
                        environment.withRecursionBarrier("an outer join"),
                        sideLateral.withRecursionBarrier("an outer join"),
                        nearest,
                        locks)
                : new FromAnalyzer(environment, sideLateral, nearest, locks);
    }

    private RelNode join(RelNode left, RelNode right, OuterRow leftRow, Expr condition, JoinRelType type) {
        boolean correlated = !leftRow.values().isEmpty();
        if (type == JoinRelType.INNER && (correlated || Exprs.isVolatile(condition) || Subqueries.occurIn(condition))) {
            return environment.subqueries().filter(leftRow.join(left, right, type), condition);
        }
        if (!correlated) {
            return Rels.join(left, right, condition, type);
        }
        int leftWidth = Rels.width(left);
        Expr filter = Exprs.replaceColumns(
                condition,
                column -> column.index() < leftWidth
                        ? leftRow.capture(column)
                        : Exprs.remapColumns(column, index -> index - leftWidth));
        return leftRow.join(left, Rels.filter(right, filter), type);
    }

    /** Merges the columns of a USING or NATURAL join in its scope, and returns the join condition. */
    private Expr mergeColumns(
            Join node, RowScope row, List<OutputColumn> leftColumns, List<OutputColumn> rightColumns) {
        BindContext context = environment.context();
        Map<String, List<TableReference>> inputs = new LinkedHashMap<>();
        context.tree().record(node).merged = inputs;
        List<Expr> equalities = new ArrayList<>();
        for (Identifier name : node.natural() ? commonNames(leftColumns, rightColumns, node) : node.using()) {
            if (inputs.containsKey(name.text())) {
                throw errorAt(
                        name,
                        ErrorCode.DUPLICATE_COLUMN,
                        "column name \"" + name + "\" appears more than once in USING clause");
            }
            OutputColumn left = usingColumn(leftColumns, name, "left");
            OutputColumn right = usingColumn(rightColumns, name, "right");
            List<Expr> pair = List.of(left.expr(), right.expr());
            DomainBinder.requireSameArrays(
                    "=", pair, Arrays.asList(left.domain(), right.domain()), environment.context());
            Expr equality = context.call("=", pair);
            List<Expr> unified = context.coercer().unify("JOIN/USING", pair);
            DomainDef.Use domain = ExpressionDomains.common(Stream.of(left.domain(), right.domain()));
            Predicate<OutputColumn> hasCommonType =
                    side -> side.expr().type().equals(unified.get(0).type()) && Objects.equals(side.domain(), domain);
            // Equal values can differ, as 1 and 1.0 do. PostgreSQL prefers the one that needs no conversion.
            boolean fromRight = node.type() == Join.Type.RIGHT
                    || (node.type() != Join.Type.LEFT && !hasCommonType.test(left) && hasCommonType.test(right));
            boolean full = node.type() == Join.Type.FULL;
            OutputColumn merged = full
                    ? OutputColumn.of(
                            name.text(), new Coalesce(unified, unified.get(0).type()))
                    : fromRight ? right.withExpr(unified.get(1)) : left.withExpr(unified.get(0));
            inputs.put(
                    name.text(),
                    full ? List.of(node.left(), node.right()) : List.of(fromRight ? node.right() : node.left()));
            row.merge(node, left, right, merged.withDomain(domain), equalities.size());
            equalities.add(equality);
        }
        return Logical.and(equalities);
    }

    private static List<Identifier> commonNames(List<OutputColumn> left, List<OutputColumn> right, Join node) {
        Set<String> rightNames = right.stream().map(OutputColumn::label).collect(Collectors.toSet());
        return left.stream()
                .map(OutputColumn::label)
                .filter(rightNames::contains)
                .map(name -> new Identifier(name, true, node.position()))
                .toList();
    }

    private OutputColumn usingColumn(List<OutputColumn> columns, Identifier name, String side) {
        OutputColumn column = RowScope.find(columns, name);
        if (column == null) {
            throw errorAt(
                    name,
                    ErrorCode.UNDEFINED_COLUMN,
                    "column \"" + name + "\" specified in USING clause does not exist in " + side + " table");
        }
        environment.context().tree().addColumn(column, name);
        return column;
    }
}
