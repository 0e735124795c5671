package org.tarndb.planner.migration;

import static org.tarndb.planner.migration.StagePlanner.blockIf;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.query.TableLinks;
import org.tarndb.planner.analyzer.query.TableLinks.Column;
import org.tarndb.planner.analyzer.query.TableLinks.Link;
import org.tarndb.planner.analyzer.query.TableLinks.Reference;
import org.tarndb.planner.analyzer.query.TableLinks.Term;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.Filter;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.modify.ColumnValue;
import org.tarndb.planner.exec.modify.ModifyLayout;
import org.tarndb.planner.exec.modify.RowExpr;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.modify.TableModify.Operation;
import org.tarndb.planner.exec.scan.PartitionScan;
import org.tarndb.planner.exec.scan.ScanOrder;
import org.tarndb.planner.exec.scan.TableScan;
import org.tarndb.planner.exec.sort.ApproximateTopN;
import org.tarndb.planner.exec.sort.Limit;
import org.tarndb.planner.exec.sort.TopN;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.InSet;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.KeyPart;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.Upsert;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.migration.DataStatement;
import org.tarndb.txn.migration.DataStatement.Extent;
import org.tarndb.txn.migration.DataStatement.Source;

/** The derivation of a {@link DataStatement}, which tells a stage how to repair the result of a plan. */
final class RepairPlanner {
    /** The number of rows above which a statement is a backfill, and up to which a table needs no link. */
    static final long SMALL_ROWS = 1_000;

    /** The reason why an ordered statement that numbers its rows cannot be repaired. */
    static final String DEPENDS_ON_ORDER = "Its result depends on the order of all rows. Remove ORDER BY.";

    /** The limit for the pairs of partitions that a join links, each of which every round visits. */
    private static final int MAX_SOURCES = 10_000;

    private static final byte[] EMPTY = {};

    /** The tables whose rows may affect the whole result. Each constant includes the earlier ones. */
    private enum Unlinked {
        PRIVATE,
        SMALL,
        ANY
    }

    private final TableModify plan;
    private final Catalog catalog;
    private final TableLinks links;
    private final TableDef target;
    private final ToLongFunction<TableDef> sharedRows;
    private final EvaluationContext parameters;
    private final Supplier<? extends EvaluationContext> context;

    /** The values of the target's columns, by ordinal. */
    private final SortedMap<Integer, Column> values = new TreeMap<>();

    /** The usable links from each reference, by the reference that they restrict, in the order of the text. */
    private final Map<Reference, Map<Reference, List<Link>>> children = new HashMap<>();

    private final List<Source> sources = new ArrayList<>();
    /** The reference of each source. It is null for the target of an INSERT. */
    private final List<@Nullable Reference> linked = new ArrayList<>();

    /**
     * Creates a planner.
     *
     * @param sharedRows returns the size of a table, or -1 if other transactions cannot change it
     * @param parameters supplies the statement's parameters
     * @param context returns the context of the running statement, in which a repair evaluates expressions
     */
    RepairPlanner(
            TableModify plan,
            Catalog catalog,
            TableLinks links,
            ToLongFunction<TableDef> sharedRows,
            EvaluationContext parameters,
            Supplier<? extends EvaluationContext> context) {
        this.plan = plan;
        this.links = links;
        this.target = plan.table();
        this.catalog = catalog;
        this.sharedRows = table -> catalog.withPartitions(table).stream()
                .mapToLong(sharedRows)
                .reduce(-1, (a, b) -> a < 0 ? b : a + Math.max(0, b));
        this.parameters = parameters;
        this.context = context;
    }

    /**
     * Returns the statement.
     *
     * @throws BlockingRequiredException if a change to one row can affect an unknown part of the result
     */
    DataStatement plan(DataStatement.Body body, boolean isPruned) {
        blockIf(
                plan.operation() == Operation.MERGE,
                "MERGE does not run online. Use UPDATE, DELETE and INSERT instead.");
        analyzeValues();
        blockIf(links.blockingReason());
        blockIf(
                isApproximate(plan.operators(), Collections.newSetFromMap(new IdentityHashMap<>())),
                "It searches an approximate index, whose result depends on all rows.");
        groupLinks();
        if (plan.operation() == Operation.INSERT) {
            planInsert();
        } else if (target.primaryKey().stream().anyMatch(values::containsKey)) {
            throw new BlockingRequiredException(
                    "It changes the primary key. Use ALTER COLUMN ... TYPE ... USING instead.");
        } else {
            Reference root = links.references().get(0);
            add(root, new Source(target, ordinal -> true, Source.UNLINKED, null, null, Extent.MATCHES));
            requireLinked(linkAll(isCheap() ? Unlinked.ANY : Unlinked.SMALL));
        }
        // A trigger may assign any column, but the sandbox rejects a change to the primary key.
        boolean hasTrigger = target.triggers().stream()
                .anyMatch(trigger -> trigger.timing() == TriggerDef.Timing.BEFORE && trigger.forEachRow());
        IntPredicate assigned = ordinal ->
                assigns(ordinal) || (hasTrigger && !target.primaryKey().contains(ordinal));

        return new DataStatement(
                DataStatement.Kind.valueOf(plan.operation().name()),
                withPartitions(),
                assigned,
                ordinal -> !isGenerated(ordinal),
                updatesOnConflict(),
                plan.operation() != Operation.INSERT && sources.size() == 1 && isOneScan(plan.operators()),
                !hasTrigger && isDeterministic(),
                isPruned,
                body);
    }

    /** Returns the values of the target's columns, by ordinal. */
    Map<Integer, Column> values() {
        return values;
    }

    private boolean updatesOnConflict() {
        return plan.onConflict() != null && plan.onConflict().updateMode() != null;
    }

    private boolean isDeterministic() {
        return values.values().stream().noneMatch(Column::isVolatile)
                && (plan.operation() != Operation.INSERT || target.hasPrimaryKey())
                && conflictExpressions(plan).noneMatch(Exprs::isVolatile);
    }

    /** Returns the condition and the values of ON CONFLICT, which the links do not describe. */
    static Stream<Expr> conflictExpressions(TableModify plan) {
        return Stream.ofNullable(plan.onConflict())
                .map(TableModify.OnConflict::action)
                .flatMap(action -> Stream.concat(
                        Stream.of(action.condition()), action.values().stream().map(ColumnValue::value)))
                .map(compiled -> compiled.source());
    }

    private static boolean isApproximate(@Nullable Plan node, Set<Plan> seen) {
        return node instanceof ApproximateTopN
                || (node != null && seen.add(node) && Lists.anyMatch(node.inputs(), in -> isApproximate(in, seen)));
    }

    /** Accepts only operators that pass on all rows of a block before they read the next. */
    private static boolean isOneScan(@Nullable Plan node) {
        return node instanceof TableScan scan
                ? scan.order().equals(ScanOrder.FORWARD)
                : (node instanceof Project || node instanceof Filter) && isOneScan(((Plan.Unary) node).input());
    }

    /**
     * Returns the sources with one for each leaf in place of a partitioned table. A link then leads from each leaf of
     * its parent to each leaf of its child. The partitioned tables remain as empty sources, which fixes their partitions.
     */
    private List<Source> withPartitions() {
        List<Source> expanded = new ArrayList<>(sources.subList(0, 1));
        List<List<Integer>> positions = new ArrayList<>(List.of(List.of(0)));
        for (Source source : sources.subList(1, sources.size())) {
            links.throwIfCancelled();
            TableDef table = source.table();
            blockIf(
                    plan.operation() != Operation.INSERT
                            && table.isPartitioned()
                            && catalog.withAncestors(target).contains(table),
                    "It also reads the partitioned table whose rows it changes.");
            List<Integer> own = new ArrayList<>();
            for (TableDef level : catalog.withPartitions(table)) {
                if (level.isPartitioned()) {
                    expanded.add(new Source(level, ordinal -> false, Source.UNLINKED, null, null, Extent.MATCHES));
                    continue;
                }
                for (int parent : source.parent() == Source.UNLINKED
                        ? List.of(Source.UNLINKED)
                        : positions.get(source.parent())) {
                    own.add(expanded.size());
                    expanded.add(new Source(
                            level,
                            ordinal -> source.reads()
                                    .test(ordinal == Source.VERSION ? ordinal : table.ordinalOf(level, ordinal)),
                            parent,
                            linkIn(level, source.own()),
                            linkIn(expanded.get(Math.max(0, parent)).table(), source.inParent()),
                            source.extent()));
                }
                blockIf(expanded.size() > MAX_SOURCES, "It joins tables that have too many partitions.");
            }
            positions.add(own);
        }
        return expanded;
    }

    private static DataStatement.@Nullable Link linkIn(TableDef leaf, DataStatement.@Nullable Link link) {
        return link instanceof RowLink whole && whole.table.isPartitioned() ? whole.inPartition(leaf) : link;
    }

    private boolean isGenerated(int ordinal) {
        return values.containsKey(ordinal) && values.get(ordinal).isGenerated();
    }

    private boolean assigns(int ordinal) {
        return plan.operation() == Operation.INSERT
                || values.containsKey(ordinal)
                || target.columns().get(ordinal).isGenerated();
    }

    private void analyzeValues() {
        ModifyLayout layout = new ModifyLayout(target.columns().size());
        List<Column> row = new ArrayList<>(Collections.nCopies(layout.source(0), Column.OPAQUE));
        row.addAll(links.output());
        for (TableModify.Action action : plan.actions()) {
            for (ColumnValue value : action.values()) {
                Expr expr = value.value().source();
                SqlType type = target.columns().get(value.ordinal()).type();
                Column column = links.column(expr.type().equals(type) ? expr : new CastExpr(expr, type, true), row);
                values.merge(value.ordinal(), column, (first, second) -> first.isVolatile() ? first : second);
            }
        }
        blockIf(
                plan.checks().stream()
                        .anyMatch(check -> hasSubquery(check.condition().source())),
                "A check option or policy tests its new rows with a subquery.");
        blockIf(
                conflictExpressions(plan).anyMatch(RepairPlanner::hasSubquery),
                "Its ON CONFLICT clause has a subquery.");
        blockIf(
                plan.onConflict() != null
                        && Lists.anyMatch(plan.onConflict().action().values(), value -> isUniqueKey(value.ordinal())),
                "Its ON CONFLICT clause changes a key.");
    }

    private static boolean hasSubquery(Expr expr) {
        return Exprs.contains(expr, Subquery.class::isInstance);
    }

    private boolean isUniqueKey(int ordinal) {
        return target.isKeyColumn(ordinal) && TimeUses.keysOf(target).anyMatch(key -> key.test(ordinal));
    }

    private void add(@Nullable Reference reference, Source source) {
        linked.add(reference);
        sources.add(source);
    }

    private void requireLinked(@Nullable Reference unlinked) {
        if (unlinked != null && links.changingFunction() != null) {
            throw new BlockingRequiredException("Function " + links.changingFunction()
                    + " may return another result later, so it cannot match the rows of " + unlinked.table.describe()
                    + ". Store its result in a column first, or use an IMMUTABLE function.");
        }
        if (unlinked != null) {
            throw new BlockingRequiredException("Any row of " + unlinked.table.describe()
                    + " can affect the whole result, as with LIMIT or a global aggregate."
                    + " Join the table by an equality, or compute the value in advance.");
        }
    }

    /** Tries the references from which the inserted columns come, starting with the largest table. */
    private void planInsert() {
        List<List<Reference>> candidates = values.values().stream()
                .filter(column -> !column.isOuter() && !column.terms().isEmpty())
                .map(TableLinks::originsOf)
                .distinct()
                .sorted(Comparator.comparingLong(origins -> -sharedRows.applyAsLong(origins.get(0).table)))
                .toList();
        boolean dependsOnOrder = links.isOrdered() && links.hasOrderDependentCall();
        for (List<Reference> origins : candidates) {
            List<Integer> unit = unitOf(origins);
            if (!unit.isEmpty() && !dependsOnOrder && !hasInsertTrigger()) {
                addUnit(origins, unit);
                if (linkAll(Unlinked.SMALL) == null) {
                    return;
                }
                sources.clear();
                linked.clear();
            }
        }
        add(null, new Source(target, ordinal -> true, Source.UNLINKED, null, null, Extent.MATCHES));
        if (plan.onConflict() != null) {
            add(null, new Source(target, ordinal -> true, Source.UNLINKED, null, null, Extent.MATCHES));
        }
        Reference unlinked = linkAll(isCheap() ? Unlinked.ANY : Unlinked.PRIVATE);
        if (unlinked != null && !candidates.isEmpty() && (dependsOnOrder || hasInsertTrigger())) {
            throw new BlockingRequiredException(
                    dependsOnOrder
                            ? DEPENDS_ON_ORDER
                            : "A trigger on " + target.describe() + " can change the inserted rows.");
        }
        requireLinked(unlinked);
    }

    private boolean hasInsertTrigger() {
        return target.triggers().stream().anyMatch(trigger -> trigger.events().contains(TriggerDef.Event.INSERT));
    }

    /** Returns the columns that identify a unit. Rows that can conflict with each other must be in the same unit. */
    private List<Integer> unitOf(List<Reference> origins) {
        List<Integer> ordinals = new ArrayList<>(values.keySet());
        ordinals.removeIf(ordinal -> Objects.requireNonNull(values.get(ordinal)).isOuter()
                || !TableLinks.originsOf(values.get(ordinal)).equals(origins)
                || !isIndexable(target.columns().get(ordinal).type()));
        conflictKeys().forEach(ordinals::retainAll);
        return ordinals;
    }

    /** Returns the columns of the keys on which ON CONFLICT acts. For DO NOTHING, omits the keys that do not
     * relate rows: those with a unique value, and those that are entirely generated. */
    private List<List<Integer>> conflictKeys() {
        TableModify.OnConflict conflict = plan.onConflict();
        Upsert.Arbiters arbiters = conflict == null ? null : conflict.arbiters();
        List<List<Integer>> keys = new ArrayList<>();
        if (target.hasPrimaryKey() && (arbiters == null || arbiters.primaryKey())) {
            keys.add(target.primaryKey());
        }
        for (IndexDef index : target.indexes()) {
            if (index.unique() && (arbiters == null || arbiters.indexIds().contains(index.id()))) {
                blockIf(
                        conflict != null && index.shape().hasUnequalConflicts(),
                        "Its ON CONFLICT clause depends on an exclusion constraint.");
                keys.add(index.columns().stream().map(target::orderedColumn).toList());
            }
        }
        IntPredicate isNew =
                ordinal -> values.containsKey(ordinal) && values.get(ordinal).isUnique();
        keys.removeIf(key -> conflict == null
                || (!updatesOnConflict()
                        && (key.stream().anyMatch(isNew::test) || key.stream().allMatch(this::isGenerated))));
        return keys;
    }

    private void addUnit(List<Reference> origins, List<Integer> candidates) {
        List<Integer> keyParts =
                origins.size() == 1 ? partsOfKey(origins.get(0).table, termsOf(candidates, 0)) : List.of();
        List<Integer> unit = keyParts.isEmpty()
                ? candidates
                : keyParts.stream().map(candidates::get).toList();
        List<Expr> inTarget = unit.stream()
                .<Expr>map(ordinal ->
                        new ColumnRef(ordinal, target.columns().get(ordinal).type(), true))
                .toList();
        KeyCodec codec =
                keyParts.isEmpty() ? codecOf(inTarget) : origins.get(0).table.keyCodec();
        DataStatement.Link ofRow = new RowLink(target, List.of(), inTarget, codec, keyParts.isEmpty(), false);
        boolean isKey = !keyParts.isEmpty()
                && unit.equals(target.primaryKey())
                && Lists.map(unit, target.layout()::type)
                        .equals(Lists.map(
                                origins.get(0).table.primaryKey(),
                                origins.get(0).table.layout()::type));
        DataStatement.Link unitLink = isKey
                ? new RowLink(target, List.of(), inTarget, codec, false, true)
                : row -> Objects.requireNonNullElse(ofRow.valueOf(row), EMPTY);
        add(null, new Source(target, unit::contains, Source.UNLINKED, unitLink, null, Extent.MATCHES));
        if (plan.onConflict() != null) {
            add(null, new Source(target, ordinal -> true, 0, ofRow, null, Extent.MATCHES));
        }
        for (int i = 0; i < origins.size(); i++) {
            Reference origin = origins.get(i);
            DataStatement.Link own = new RowLink(
                            origin.table,
                            origin.filters,
                            termsOf(unit, i),
                            codec,
                            keyParts.isEmpty(),
                            !keyParts.isEmpty())
                    .forExtent(extentOf(unit));
            add(origin, new Source(origin.table, origin::reads, 0, own, null, extentOf(unit)));
        }
    }

    private List<Expr> termsOf(List<Integer> ordinals, int branch) {
        return ordinals.stream()
                .map(ordinal -> Objects.requireNonNull(values.get(ordinal))
                        .terms()
                        .get(branch)
                        .expr())
                .toList();
    }

    /** Returns ONE_MATCH if all source rows of a unit yield a single row, for which any one of them will do. */
    private Extent extentOf(List<Integer> unit) {
        List<Expr> terms = termsOf(unit, 0);
        boolean removesDuplicates = links.isDistinct()
                && links.output().stream()
                        .allMatch(column -> column.inputs().isEmpty()
                                || (column.terms().size() == 1
                                        && terms.stream()
                                                .anyMatch(term -> withoutCast(term)
                                                        .equals(column.terms()
                                                                .get(0)
                                                                .expr()))));
        boolean skipsDuplicates = plan.onConflict() != null
                && !links.isOrdered()
                && plan.onConflict().updateMode() == null
                && !target.indexes().stream().anyMatch(index -> index.shape().predicate() != null)
                && !conflictKeys().isEmpty()
                && conflictKeys().stream().allMatch(unit::containsAll)
                && terms.stream().noneMatch(Expr::nullable);
        return links.isPlain() && (removesDuplicates || skipsDuplicates) ? Extent.ONE_MATCH : Extent.MATCHES;
    }

    /**
     * Adds a source for each reference that a link or a constant restricts.
     *
     * @return a reference that remains, or null
     */
    private @Nullable Reference linkAll(Unlinked allowed) {
        int next = 0;
        for (Reference reference : links.references()) {
            for (; next < sources.size(); next++) {
                linkChildren(next);
            }
            if (!reference.isOptional
                    && !linked.contains(reference)
                    && (reference.extent != Extent.MATCHES
                            || reference.filters.stream().anyMatch(RepairPlanner::isConstantKey))) {
                DataStatement.Link filter = new RowLink(
                                reference.table, reference.filters, List.of(), null, true, false)
                        .forExtent(reference.extent);
                add(
                        reference,
                        new Source(reference.table, reference::reads, Source.UNLINKED, filter, null, reference.extent));
            }
        }
        for (; next < sources.size(); next++) {
            linkChildren(next);
        }
        Set<Long> linkedIds =
                sources.stream().map(source -> source.table().id()).collect(Collectors.toSet());
        for (Reference reference : links.references()) {
            if (reference.isOptional || linked.contains(reference)) {
                continue;
            }
            long rows = sharedRows.applyAsLong(reference.table);
            boolean isSmall = rows <= SMALL_ROWS && !linkedIds.contains(reference.table.id());
            if (rows >= 0 && allowed != Unlinked.ANY && !(allowed == Unlinked.SMALL && isSmall)) {
                return reference;
            }
            add(reference, new Source(reference.table, reference::reads, Source.UNLINKED, null, null, Extent.MATCHES));
        }
        return null;
    }

    /** Returns whether the plan processes so few rows, as for {@code max(id)}, that each round can repeat all of it. */
    private boolean isCheap() {
        return isCheap(plan.operators(), false);
    }

    /** @param limited whether only the node's first row is read */
    private boolean isCheap(@Nullable Plan node, boolean limited) {
        if (node instanceof TableScan scan) {
            double rows = expectedRows(scan, sharedRows);
            return (limited && scan.filter() == null) || (rows < 0 ? scan.estimatedRows() : rows) <= SMALL_ROWS;
        }
        if (node instanceof PartitionScan scan) {
            return scan.lookup() != null || sharedRows.applyAsLong(scan.table()) <= SMALL_ROWS;
        }
        boolean stops = node instanceof Limit limit
                ? limit.offset() == null && limit.fetch() != null && limit.estimatedRows() <= 1
                : node instanceof TopN top // It reads one group of ties.
                        ? top.presorted() > 0 && top.offset() == null && top.estimatedRows() <= 1
                        : limited && node instanceof Project;
        return node == null
                || ((stops || node.estimatedRows() <= SMALL_ROWS)
                        && node.inputs().stream().allMatch(input -> isCheap(input, stops)));
    }

    /** Returns the number of rows that a scan is expected to read, given the current sizes of the tables. */
    static double expectedRows(TableScan scan, ToLongFunction<TableDef> sizes) {
        long rows = sizes.applyAsLong(scan.table());
        return scan.bounds().isAll() ? rows : Math.min(rows, scan.estimatedRows());
    }

    private static boolean isConstantKey(Expr filter) {
        return filter instanceof InSet
                || (filter instanceof Call call
                        && call.function() == Intrinsic.EQUAL
                        && !call.arguments().stream().allMatch(Exprs::usesColumns));
    }

    private void groupLinks() {
        Map<Reference, List<Link>> byChild = links.links().stream()
                .collect(Collectors.groupingBy(link -> link.to().reference()));
        for (Reference child : links.references()) {
            for (Link link : byChild.getOrDefault(child, List.of())) {
                SqlType type = link.from().expr().type();
                if (isIndexable(type) && haveSameKeys(type, link.to().expr().type())) {
                    children.computeIfAbsent(link.from().reference(), parent -> new LinkedHashMap<>())
                            .computeIfAbsent(child, absent -> new ArrayList<>())
                            .add(link);
                }
            }
        }
    }

    private void linkChildren(int position) {
        links.throwIfCancelled();
        Reference parent = linked.get(position);
        if (parent != null) {
            children.getOrDefault(parent, Map.of()).forEach((child, pairs) -> {
                if (!linked.contains(child) && (!child.isOptional || leadsOn(child))) {
                    addChild(position, parent, child, pairs);
                }
            });
        }
    }

    /** Returns whether a reference restricts another that has no source yet. */
    private boolean leadsOn(Reference reference) {
        return children.getOrDefault(reference, Map.of()).keySet().stream().anyMatch(child -> !linked.contains(child));
    }

    private void addChild(int position, Reference parent, Reference child, List<Link> all) {
        boolean allMatchNulls = all.stream().allMatch(Link::matchesNulls);
        List<Link> usable = all.stream()
                .filter(link -> link.matchesNulls() == allMatchNulls)
                .toList();
        // A side that is the primary key needs no index of its own.
        List<Integer> childKey = partsOfKey(child.table, exprsOf(usable, Link::to));
        List<Integer> parts = childKey.isEmpty() ? partsOfKey(parent.table, exprsOf(usable, Link::from)) : childKey;
        List<Link> pairs =
                parts.isEmpty() ? usable : parts.stream().map(usable::get).toList();
        List<Expr> from = exprsOf(pairs, Link::from);
        List<Expr> to = exprsOf(pairs, Link::to);
        KeyCodec codec = parts.isEmpty() ? codecOf(to) : (childKey.isEmpty() ? parent : child).table.keyCodec();
        boolean matchesNulls = allMatchNulls && parts.isEmpty();
        boolean isParentKey = !parts.isEmpty() && partsOfKey(parent.table, from).equals(Lists.range(from.size()));
        add(
                child,
                new Source(
                        child.table,
                        child::reads,
                        position,
                        new RowLink(child.table, child.filters, to, codec, matchesNulls, !childKey.isEmpty()),
                        new RowLink(parent.table, parent.filters, from, codec, matchesNulls, isParentKey),
                        Extent.MATCHES));
    }

    private static List<Expr> exprsOf(List<Link> pairs, Function<Link, Term> side) {
        return pairs.stream().map(side).map(Term::expr).toList();
    }

    /** Returns the position of each primary key column among some expressions, or nothing if one is missing. */
    private static List<Integer> partsOfKey(TableDef table, List<Expr> exprs) {
        List<Integer> columns = exprs.stream()
                .map(expr -> withoutCast(expr) instanceof ColumnRef column ? column.index() : -1)
                .toList();
        return columns.containsAll(table.primaryKey())
                ? table.primaryKey().stream().map(columns::indexOf).toList()
                : List.of();
    }

    /** Removes a cast that changes neither the value nor its encoding in a key. */
    private static Expr withoutCast(Expr expr) {
        return expr instanceof CastExpr cast
                        && RowConversion.preservesValues(cast.operand().type(), cast.type())
                        && haveSameKeys(cast.operand().type(), cast.type())
                ? cast.operand()
                : expr;
    }

    /** Returns whether equal values of two types have the same internal form and the same encoding. */
    private static boolean haveSameKeys(SqlType first, SqlType second) {
        return (Casts.isIdentity(first, second) || Casts.isIdentity(second, first))
                && KeyCodec.haveSameEncoding(first, second);
    }

    private static boolean isIndexable(SqlType type) {
        try {
            KeyPart.requireIndexable(type);
            return true;
        } catch (TarnException e) {
            return false;
        }
    }

    /** Shortens a value that is too long for the key of a run. */
    private static byte[] digest(byte[] value) {
        return UUID.nameUUIDFromBytes(value).toString().getBytes(StandardCharsets.US_ASCII);
    }

    private static KeyCodec codecOf(List<Expr> exprs) {
        return KeyCodec.of(
                exprs.stream()
                        .map(expr -> new KeyPart(expr.type(), true, false, false))
                        .toList(),
                Lists.range(exprs.size()));
    }

    /** The encoded values of some expressions, for the rows that pass some filters. */
    private final class RowLink implements DataStatement.Link {
        private final TableDef table;
        private final List<RowExpr> filters;
        private final List<RowExpr> parts;
        private final @Nullable KeyCodec codec;
        private final boolean matchesNulls;
        private final boolean isRowKey;
        private final Map<Long, DataStatement.Link> inPartitions = new HashMap<>();

        /** Whether one row stands for all others with its value, so that it must be certain to pass the filters. */
        private boolean selectsOneRow;

        RowLink(
                TableDef table,
                List<Expr> filters,
                List<Expr> parts,
                @Nullable KeyCodec codec,
                boolean matchesNulls,
                boolean isRowKey) {
            this.table = table;
            this.filters = compile(filters);
            this.parts = compile(parts);
            this.codec = codec;
            this.matchesNulls = matchesNulls;
            this.isRowKey = isRowKey;
        }

        RowLink forExtent(Extent extent) {
            selectsOneRow = extent != Extent.MATCHES;
            return this;
        }

        private List<RowExpr> compile(List<Expr> exprs) {
            return exprs.stream()
                    .map(expr -> new RowExpr(Exprs.bindParameters(expr, parameters)))
                    .toList();
        }

        @Override
        public boolean isRowKey() {
            return isRowKey;
        }

        @Override
        public byte @Nullable [] valueOf(byte[] row) {
            return valueOf(ordinal -> table.layout().get(row, ordinal));
        }

        /** Returns the same instance for the same leaf, so that its sources can share an index. */
        DataStatement.Link inPartition(TableDef leaf) {
            return inPartitions.computeIfAbsent(leaf.id(), id -> new DataStatement.Link() {
                @Override
                public boolean isRowKey() {
                    return isRowKey
                            && leaf.primaryKey()
                                    .equals(Lists.map(table.primaryKey(), ordinal -> leaf.ordinalOf(table, ordinal)));
                }

                @Override
                public byte @Nullable [] valueOf(byte[] row) {
                    return RowLink.this.valueOf(ordinal -> leaf.layout().get(row, leaf.ordinalOf(table, ordinal)));
                }
            });
        }

        private byte @Nullable [] valueOf(RowExpr.Input input) {
            EvaluationContext running = context.get();
            boolean fails = false;
            for (RowExpr filter : filters) {
                try {
                    if (!filter.test(input, running)) {
                        return null;
                    }
                } catch (TarnException e) {
                    requireRowError(e);
                    fails = true; // The statement may not evaluate the filter for this row.
                }
            }
            if (fails && selectsOneRow) {
                return DataStatement.Link.FAILS;
            }
            @Nullable Object[] key = new @Nullable Object[parts.size()];
            for (int i = 0; i < key.length; i++) {
                try {
                    key[i] = parts.get(i).evaluate(input, running);
                } catch (TarnException e) {
                    requireRowError(e);
                    return DataStatement.Link.FAILS;
                }
                if (key[i] == null && !matchesNulls) {
                    return null;
                }
            }
            byte[] value = codec == null ? EMPTY : codec.encode(key);
            return value.length <= StoreSpace.MAX_KEY_BYTES ? value : digest(value);
        }

        private static void requireRowError(TarnException error) {
            if (!DataStatement.dependsOnRow(error)) {
                throw error;
            }
        }
    }
}
