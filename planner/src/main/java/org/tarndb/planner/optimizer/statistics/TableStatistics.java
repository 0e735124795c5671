package org.tarndb.planner.optimizer.statistics;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.ToDoubleBiFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.AsOfVersion;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.scan.InvertedCondition;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.DomainCheck;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.NormalForm;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.function.ConstantContext;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.optimizer.predicate.ImplicationProver;
import org.tarndb.planner.optimizer.predicate.InvertedAccess;
import org.tarndb.planner.optimizer.predicate.KeyAccess;
import org.tarndb.planner.optimizer.predicate.ScanConditions;
import org.tarndb.planner.optimizer.predicate.TableTerms;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.LargeValues;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;

/**
 * Statistics read directly from the stores during planning: row counts, range sizes and sampled duplicate counts. Each
 * instance caches its results for one statement and is not thread-safe. Table definitions retain samples and
 * searches.
 */
public final class TableStatistics {
    private static final int SAMPLES = 9;
    private static final int MAX_UNSPLIT_ROWS = 32;

    /** The number of conditions for which a table definition remembers its searches. */
    private static final int MAX_SHARED_SEARCHES = 32;

    /** Fewer values than this are counted, because their frequencies are often too skewed for a sample. */
    private static final int FEW_GROUPS = 64;

    /** Up to this size, any plan is fast enough, so counts are not guarded. */
    private static final int SMALL_TABLE_ROWS = 256;

    /** The part of a table that a search of an inverted index for unknown values is assumed to find. */
    private static final double UNKNOWN_KEY_FRACTION = 0.002;

    /** The part of a table that a condition is assumed to select if at most one row of a sample satisfies it. */
    private static final double RARE_FRACTION = 0.002;

    /** The relative change of a count at which a sample is taken again. */
    static final double MAX_DRIFT = 0.125;

    private final ReadView current;
    private final PlanGuards guards;
    private final List<AsOfVersion> earlier;
    private final Function<TableDef, TableTerms> terms;
    private final Map<TableDef, TableFacts> tables = new HashMap<>();
    private final Map<PrefixKey, Double> rowsPerValue = new HashMap<>();

    /** The facts about one table, which are null or negative until they are needed. */
    private static final class TableFacts {
        final Map<List<Expr>, Searches> searches = new HashMap<>();

        @Nullable
        TableTerms terms;

        @Nullable
        TableView view;

        @Nullable
        TableSample sample;

        double rows = -1;
        double rowBytes = -1;
        double blocks = -1;
    }

    /**
     * The result of {@link #searches}.
     *
     * @param conditions the analysis of the conjuncts as they were written
     */
    public record Searches(ScanConditions conditions, List<KeyAccess> all) {}

    private record PrefixKey(long tableId, long indexId, int parts) {}

    /** An estimate, and two counts that reveal whether it is still current: the table's and its largest group's. */
    private record Sample(
            double rowsPerValue, double tableRows, KeyRange group, double groupRows, WeakReference<?> content) {}

    /**
     * Creates statistics for a read snapshot.
     *
     * @param earlier the versions used by AS OF clauses, consulted for table definitions that are no longer current
     * @param terms supplies the columns and indexed expressions of each table
     */
    public TableStatistics(
            ReadView current, List<AsOfVersion> earlier, Function<TableDef, TableTerms> terms, PlanGuards guards) {
        this.guards = guards;
        this.current = current;
        this.earlier = List.copyOf(earlier);
        this.terms = terms;
    }

    /** Returns the columns and indexed expressions of a table. */
    public TableTerms terms(TableDef table) {
        TableFacts known = facts(table);
        if (known.terms == null) {
            TableTerms all = terms.apply(table);
            known.terms =
                    all.isPlain() ? all : all.usable(requirement -> guards.decideBySession(requirement, requirement));
        }
        return known.terms;
    }

    private TableFacts facts(TableDef table) {
        TableFacts known = tables.get(table);
        if (known == null) {
            known = new TableFacts();
            tables.put(table, known);
        }
        return known;
    }

    /**
     * Returns a factory of statistics for single partitions, whose guards are separate from the statement's. The
     * factory retains no read snapshot.
     */
    public BiFunction<ReadView, EvaluationContext, TableStatistics> forPartitions() {
        Function<TableDef, TableTerms> known = terms;
        boolean hidesRows = guards.hidesRows();
        return (view, values) -> {
            PlanGuards own = new PlanGuards(view, values);
            if (hidesRows) {
                own.hideRows();
            }
            return new TableStatistics(view, List.of(), known, own);
        };
    }

    /**
     * Returns statistics that observe no values. A partition that stands for the whole table is estimated with them,
     * because the values may belong to other partitions.
     */
    public TableStatistics withoutValues(ReadView view) {
        return forPartitions().apply(view, ConstantContext.INSTANCE);
    }

    /** Returns the read snapshot that contains a table's definition. */
    public ReadView viewOf(TableDef table) {
        for (int i = 0; i < earlier.size(); i++) {
            if (current.catalog().table(table.id()) != table
                    && earlier.get(i).catalog().table(table.id()) == table) {
                return earlier.get(i).view();
            }
        }
        return current;
    }

    public PlanGuards guards() {
        return guards;
    }

    /**
     * Returns the search of the primary key and of each index that the conditions allow, starting with the one that uses
     * the most conditions. A lookup by a unique key comes first, and makes the other indexes irrelevant.
     *
     * <p>Statements share a result that depends only on the table definition and the condition.
     */
    public Searches searches(TableDef table, List<Expr> conjuncts) {
        boolean shared = conjuncts.size() == 1
                && isPlainComparison(conjuncts.get(0))
                && terms(table).isPlain();
        Map<List<Expr>, Searches> cache =
                shared ? table.derive(KeyAccess.class, same -> new ConcurrentHashMap<>()) : facts(table).searches;
        List<Expr> key = List.copyOf(conjuncts);
        Searches known = cache.get(key);
        if (known == null) {
            ScanConditions written = ScanConditions.of(key, terms(table));
            known = new Searches(written, List.copyOf(findSearches(table, written)));
            if (shared && cache.size() >= MAX_SHARED_SEARCHES) {
                cache.clear();
            }
            cache.put(key, known);
        }
        return known;
    }

    /** Returns whether a condition holds no value, no part of a plan and no type that DDL can change. */
    private static boolean isPlainComparison(Expr condition) {
        return condition instanceof Call call
                && call.function() instanceof Intrinsic operator
                && operator.isComparison()
                && isPlainReference(call.arguments().get(0))
                && isPlainReference(call.arguments().get(1));
    }

    /** Enum, nested and extension types have a separate version. */
    private static boolean isPlainReference(Expr expr) {
        return (expr instanceof ColumnRef || expr instanceof ParameterRef || expr instanceof CorrelationRef)
                && expr.type().version() == expr.type();
    }

    private List<KeyAccess> findSearches(TableDef table, ScanConditions written) {
        TableTerms known = terms(table);
        List<Expr> conjuncts = written.conjuncts();
        ScanConditions conditions = known.hasExpressions()
                ? ScanConditions.of(Lists.map(conjuncts, conjunct -> matchExpressions(conjunct, known)), known)
                : written;
        KeyAccess primary = conditions.access(table, null);
        if (primary.isUniqueLookup()) {
            return List.of(primary);
        }
        List<KeyAccess> all = new ArrayList<>(List.of(primary));
        for (IndexDef index : table.indexes()) {
            List<Expr> predicate = index.isActive() && !index.shape().isInverted()
                    ? terms(table).predicate(index)
                    : null;
            if (predicate != null && (predicate.isEmpty() || implies(table, conjuncts, predicate))) {
                KeyAccess access = conditions.access(table, index);
                if (!predicate.isEmpty()) {
                    access = access.without(Lists.filter(
                            access.residual(), condition -> implies(table, predicate, List.of(condition))));
                }
                if (access.isUniqueLookup()) {
                    return List.of(access, primary);
                }
                int position = all.size();
                while (position > 0
                        && all.get(position - 1).unused().size()
                                > access.unused().size()) {
                    position--;
                }
                all.add(position, access);
            }
        }
        return all;
    }

    /** Returns the search of the inverted indexes that the conditions allow, or null. */
    public @Nullable InvertedAccess invertedSearch(TableDef table, List<Expr> conjuncts) {
        if (!table.hasInvertedIndex()) {
            return null;
        }
        return InvertedAccess.of(
                conjuncts,
                conjunct -> matchExpressions(conjunct, terms(table)),
                invertedIndexes(table, conjuncts),
                terms(table));
    }

    /** Returns the inverted indexes that contain all rows that satisfy the conditions, partial ones first. */
    public List<IndexEntries> invertedIndexes(TableDef table, List<Expr> conjuncts) {
        List<IndexEntries> usable = new ArrayList<>();
        for (IndexDef index : table.indexes()) {
            List<Expr> predicate = index.isActive() && index.shape().isInverted()
                    ? terms(table).predicate(index)
                    : null;
            if (predicate != null && (predicate.isEmpty() || implies(table, conjuncts, predicate))) {
                usable.add(predicate.isEmpty() ? usable.size() : 0, table.entries(index));
            }
        }
        return usable;
    }

    /** Estimates the number of rows that a search of inverted indexes finds. */
    public double rows(TableDef table, InvertedAccess access) {
        InvertedCondition condition = access.condition();
        DoubleSupplier guess = () -> UNKNOWN_KEY_FRACTION * rows(table);
        // Functions such as to_tsquery read a setting, which is as safe as reading a parameter.
        boolean observable = condition
                .terms()
                .flatMap(term -> term.arguments().stream())
                .map(CompiledExpr::source)
                .noneMatch(value -> InvertedCondition.runsStatements(value)
                        || Exprs.contains(
                                value, node -> node instanceof CorrelationRef || node instanceof DomainCheck));
        return observable
                ? observe(
                        table,
                        List.of(table, access.used()),
                        (view, values) -> condition.resolve(values).estimate(view),
                        guess)
                : guess.getAsDouble();
    }

    /** Replaces a call such as {@code data ->> ?} with the indexed expression that it equals for the current values. */
    private Expr matchExpressions(Expr expr, TableTerms known) {
        if (!known.hasExpressions()
                || !Exprs.usesColumns(expr)
                || !Exprs.contains(expr, ParameterRef.class::isInstance)) {
            return expr;
        }
        for (Expr indexed : known.expressions()) {
            if (haveSameShape(expr, indexed)
                    && Boolean.TRUE.equals(guards.decide(
                            List.of(expr, indexed),
                            values -> NormalForm.of(Exprs.bindParameters(expr, values))
                                    .equals(indexed)))) {
                return indexed;
            }
        }
        return Exprs.mapChildren(expr, child -> matchExpressions(child, known));
    }

    private static boolean haveSameShape(Expr a, Expr b) {
        return a.getClass() == b.getClass()
                && a.type().equals(b.type())
                && (!(a instanceof Call call) || call.function() == ((Call) b).function());
    }

    /** Returns whether some conditions imply others, either for all parameter values or for the current ones. */
    private boolean implies(TableDef table, List<Expr> conditions, List<Expr> conclusions) {
        ImplicationProver prover = new ImplicationProver(terms(table));
        if (prover.implies(conditions, conclusions)) {
            return true;
        }
        BitSet columns = new BitSet();
        conclusions.forEach(conclusion -> Exprs.collectColumns(conclusion, columns));
        Expr premise = Logical.and(Lists.filter(
                conditions,
                condition -> Exprs.contains(
                        condition, node -> node instanceof ColumnRef column && columns.get(column.index()))));
        Expr conclusion = Logical.and(conclusions);
        return !premise.equals(Literal.TRUE)
                && Exprs.contains(Logical.and(List.of(premise, conclusion)), ParameterRef.class::isInstance)
                && Boolean.TRUE.equals(guards.decide(
                        List.of(table, premise, conclusion),
                        values -> prover.implies(
                                List.of(Exprs.bindParameters(premise, values)),
                                List.of(Exprs.bindParameters(conclusion, values)))));
    }

    /** Returns false if a count that depends on parameters could neither be taken now nor become a guard. */
    boolean observesParameters(TableDef table) {
        return rows(table) > SMALL_TABLE_ROWS || !guards.lacksParameters();
    }

    /** Returns a guarded count, or the fallback if it needs unknown values. */
    double observe(
            TableDef table,
            Object key,
            ToDoubleBiFunction<TableView, EvaluationContext> count,
            DoubleSupplier fallback) {
        if (!isCurrent(table)) {
            return guards.estimate(
                    key,
                    PlanGuards.Kind.ROWS,
                    false,
                    (view, values) -> count.applyAsDouble(view(table), values),
                    fallback);
        }
        return guards.estimate(
                key,
                PlanGuards.Kind.ROWS,
                rows(table) > SMALL_TABLE_ROWS,
                (view, values) -> count.applyAsDouble(view.statistics(table), values),
                fallback);
    }

    /** Returns false for the definition of a table in an earlier version. */
    boolean isCurrent(TableDef table) {
        return current.catalog().table(table.id()) == table;
    }

    TableView view(TableDef table) {
        TableFacts known = facts(table);
        if (known.view == null) {
            ReadView view = viewOf(table);
            known.view = view == current ? view.statistics(table) : view.table(table);
        }
        return known.view;
    }

    public double rows(TableDef table) {
        TableFacts known = facts(table);
        if (known.rows < 0) {
            known.rows = table.isPartitioned()
                    ? viewOf(table).catalog().partitionsOf(table).stream()
                            .mapToDouble(this::rows)
                            .sum()
                    : view(table).estimate();
        }
        return known.rows;
    }

    /** Returns whether the rows of a table lie in columnar blocks. */
    public boolean hasBlocks(TableDef table) {
        TableFacts known = facts(table);
        if (known.blocks < 0) {
            known.blocks = unlessCorrupted(
                    () -> view(table).scan(KeyRange.all(), false).hasBlocks() ? 1 : 0);
        }
        return known.blocks > 0;
    }

    /** Returns false if no column has values that are stored outside their rows. */
    public boolean hasLargeValues(TableDef table) {
        return view(table).largeValues() != LargeValues.NONE;
    }

    /** Returns whether a column has values that are stored outside their rows. */
    public boolean hasLargeValues(TableDef table, int ordinal) {
        return !view(table).largeValues().store(table.columnId(ordinal)).isEmpty();
    }

    /** Returns the number of rows in a range of an index, or of the primary key if {@code index} is null. */
    public double rows(TableDef table, @Nullable IndexDef index, KeyRange range) {
        TableView rows = view(table);
        return unlessCorrupted(() -> index == null ? rows.estimate(range) : rows.estimate(index, range));
    }

    /** Guesses one row if an estimate needs a damaged block, which the statement itself may never read. */
    private static double unlessCorrupted(DoubleSupplier estimate) {
        try {
            return estimate.getAsDouble();
        } catch (TarnException e) {
            if (e.code() != ErrorCode.FILE_CORRUPTED) {
                throw e;
            }
            return 1;
        }
    }

    /** Returns the size of a table's last row in bytes, as an estimate for all. */
    public double rowBytes(TableDef table) {
        TableFacts known = facts(table);
        if (known.rowBytes < 0) {
            known.rowBytes = unlessCorrupted(() -> {
                RowCursor cursor = view(table).scan(KeyRange.all(), true);
                return cursor.next() ? cursor.row().length : 0;
            });
        }
        return known.rowBytes;
    }

    /** Returns the size of an index, or of the table if {@code index} is null. A partial index may be smaller. */
    public double entries(TableDef table, @Nullable IndexDef index) {
        return index == null || index.coversAllRows() ? rows(table) : rows(table, index, KeyRange.all());
    }

    /**
     * Estimates the distinct values of a term. Returns empty unless it leads the primary key or a non-partial index.
     */
    public OptionalDouble distinctValues(TableDef table, int term) {
        if (table.isPartitioned()) {
            return distinctInPartitions(table, term, this::distinctValues);
        }
        if (table.primaryKey().size() > 0 && table.primaryKey().get(0) == term) {
            return OptionalDouble.of(Math.max(1, rows(table) / rowsPerValue(table, null, 1)));
        }
        for (IndexDef index : table.indexes()) {
            if (index.coversAllRows() && terms(table).term(index, 0) == term) {
                return OptionalDouble.of(Math.max(1, rows(table) / rowsPerValue(table, index, 1)));
            }
        }
        return OptionalDouble.empty();
    }

    /** Estimates the distinct values of a column from a sample of rows. */
    OptionalDouble sampleDistinctValues(TableDef table, int column, TableSample.Size size) {
        if (table.isPartitioned()) {
            return distinctInPartitions(table, column, (part, ordinal) -> sampleDistinctValues(part, ordinal, size));
        }
        return column >= table.columns().size()
                ? OptionalDouble.empty()
                : OptionalDouble.of(Math.max(1, rowSample(table, size).distinctValues(column)));
    }

    /** See {@link TableSample#leadingKeyValues}. */
    OptionalDouble sampleKeyValues(TableDef table) {
        return rowSample(table, TableSample.Size.LARGE).leadingKeyValues();
    }

    private TableSample rowSample(TableDef table, TableSample.Size size) {
        TableFacts known = facts(table);
        if (known.sample == null || known.sample.effort() != size) {
            known.sample = TableSample.of(table, view(table), size, false);
        }
        return known.sample;
    }

    /** Returns whether a large sample may be used. A plan must not reveal the rows that a policy hides. */
    boolean allowsLargeSample(TableDef table) {
        return !table.isPartitioned() && isCurrent(table) && !guards.hidesRows();
    }

    /**
     * Estimates the fraction of rows that satisfy an {@linkplain PlanGuards#isObservableForRow observable} condition from
     * a large sample. A guard repeats the test if the condition depends on the execution.
     *
     * @param guess the result if the condition cannot be evaluated, and an upper bound if no row satisfies it
     */
    double measureSelectivity(TableDef table, Expr condition, double guess) {
        rowSample(table, TableSample.Size.LARGE); // Replaces a stale sample.
        double rows = Math.max(1, rows(table));
        CompiledExpr test = ExprCompiler.compile(condition);
        boolean usesParameters = PlanGuards.usesParameters(condition);
        double matches = guards.estimate(
                List.of(TableSample.class, table, condition),
                PlanGuards.Kind.ROWS,
                Exprs.dependsOnSession(condition),
                (view, values) -> {
                    TableView now = view.statistics(table);
                    return usesParameters && PlanGuards.isPreparing(values)
                            ? Double.NaN
                            : now.estimate()
                                    * TableSample.of(table, now, TableSample.Size.LARGE, true)
                                            .matchingFraction(test, values, Integer.MAX_VALUE, guess);
                },
                () -> rows * guess);
        return Math.min(1, matches / rows);
    }

    /**
     * Returns a guessed selectivity, unless a sample shows that a condition is rare. There are only these two outcomes,
     * so that a statement needs few plans. Each execution repeats the test, which ends at the second match.
     */
    double sampleSelectivity(TableDef table, Expr condition, double guess) {
        if (table.isPartitioned()
                || rows(table) * guess <= SMALL_TABLE_ROWS
                || !PlanGuards.isObservableForRow(condition)) {
            return guess;
        }
        CompiledExpr test = ExprCompiler.compile(condition);
        boolean usesParameters = PlanGuards.usesParameters(condition);
        double matches = observe(
                table,
                List.of(table, condition),
                (view, values) -> usesParameters && PlanGuards.isPreparing(values)
                        ? Double.NaN
                        : view.estimate() * (isRare(view, table, test, values) ? RARE_FRACTION : guess),
                () -> rows(table) * guess);
        return matches < rows(table) * guess / 2 ? RARE_FRACTION : guess;
    }

    private static boolean isRare(TableView rows, TableDef table, CompiledExpr test, EvaluationContext context) {
        return TableSample.of(table, rows, TableSample.Size.SMALL, true).matchingFraction(test, context, 2, 0)
                < 2 * RARE_FRACTION;
    }

    /** Identifies the current rows of a table without retaining them. */
    private WeakReference<?> content(TableDef table) {
        return new WeakReference<>(view(table).contentId());
    }

    private boolean hasContent(TableDef table, WeakReference<?> content) {
        Object current = view(table).contentId();
        return current != null && current == content.get();
    }

    /** Extends an estimate for the largest partition. The others are assumed to repeat its values only if it does. */
    private OptionalDouble distinctInPartitions(
            TableDef table, int column, BiFunction<TableDef, Integer, OptionalDouble> estimator) {
        TableDef sample = PartitionPruning.of(viewOf(table).catalog(), table, List.of(), this)
                .sample();
        if (sample == null || column >= table.columns().size()) {
            return OptionalDouble.empty();
        }
        boolean isKey =
                Objects.requireNonNull(table.partitionKey()).inputs(table).contains(column);
        double sampled = Math.max(1, rows(sample));
        return estimator.apply(sample, sample.ordinalOf(table, column)).stream()
                .map(values -> isKey || values > sampled / 2 ? Math.max(1, values * rows(table) / sampled) : values)
                .findFirst();
    }

    /** Returns cursors over at most {@code parts} evenly spaced key ranges, which together cover a table. */
    public static List<RowCursor> split(TableView rows, int parts) {
        List<byte[]> starts = List.of(new byte[0]);
        if (rows.estimate() > MAX_UNSPLIT_ROWS) {
            RowCursor first = rows.scan(KeyRange.all(), false);
            RowCursor last = rows.scan(KeyRange.all(), true);
            starts = first.next() && last.next() ? sampleKeys(first.key(), last.key(), parts) : starts;
        }
        List<RowCursor> cursors = new ArrayList<>();
        for (int i = 0; i < starts.size(); i++) {
            // The first sample key is padded, so it may follow the first row.
            byte[] end = i + 1 < starts.size() ? starts.get(i + 1) : null;
            cursors.add(rows.scan(new KeyRange(i == 0 ? null : starts.get(i), true, end, false), false));
        }
        return cursors;
    }

    /**
     * Estimates the average number of rows per distinct value of the first {@code parts} key parts.
     *
     * @param index the index, or null for the primary key
     */
    public double rowsPerValue(TableDef table, @Nullable IndexDef index, int parts) {
        if (parts == 0) {
            return Math.max(1, entries(table, index));
        }
        if (isUnique(table, index, parts)) {
            return 1;
        }
        if (index != null && parts > index.columns().size()) {
            int rowKeyParts = parts - index.columns().size();
            return Math.min(rowsPerValue(table, index, parts - rowKeyParts), rowsPerValue(table, null, rowKeyParts));
        }
        PrefixKey key = new PrefixKey(table.id(), index == null ? -1 : index.id(), parts);
        Double estimate = rowsPerValue.get(key);
        if (estimate == null) {
            estimate = unlessCorrupted(() -> currentSample(table, index, key).rowsPerValue);
            rowsPerValue.put(key, estimate);
        }
        return estimate;
    }

    private static boolean isUnique(TableDef table, @Nullable IndexDef index, int parts) {
        return index == null
                ? parts >= table.primaryKey().size()
                : index.shape().isKey() && parts >= index.columns().size();
    }

    /** Returns the sample of an earlier statement unless the data has changed noticeably since. */
    private Sample currentSample(TableDef table, @Nullable IndexDef index, PrefixKey key) {
        Map<PrefixKey, Sample> samples = table.derive(Sample.class, same -> new ConcurrentHashMap<>());
        Sample sample = samples.get(key);
        if (sample == null || (!hasContent(table, sample.content) && hasDrifted(table, index, sample))) {
            sample = sample(table, index, key.parts);
            samples.put(key, sample);
        }
        return sample;
    }

    private boolean hasDrifted(TableDef table, @Nullable IndexDef index, Sample sample) {
        return Math.abs(rows(table) - sample.tableRows) > MAX_DRIFT * sample.tableRows
                || Math.abs(rows(table, index, sample.group) - sample.groupRows) > MAX_DRIFT * sample.groupRows;
    }

    /** Samples group sizes across the key range. The harmonic mean corrects for large groups being hit more often. */
    private Sample sample(TableDef table, @Nullable IndexDef index, int parts) {
        KeyCodec codec = index == null ? table.keyCodec() : table.indexCodec(index);
        double entries = entries(table, index);
        if (entries < FEW_GROUPS) {
            double average = entries / Math.max(1, countGroups(table, index, codec, parts));
            return new Sample(Math.max(1, average), rows(table), KeyRange.all(), entries, content(table));
        }
        // NULLs sort far from the values, so nearly all samples between the two would hit them.
        KeyRange values = KeyRange.prefix(codec.notNullPrefix());
        values = firstKey(table, index, values, false) == null ? KeyRange.all() : values;
        byte[] first = firstKey(table, index, values, false);
        byte[] last = firstKey(table, index, values, true);
        double inverses = 0;
        int samples = 0;
        KeyRange largest = KeyRange.all();
        double largestRows = 0;
        for (byte[] sampleKey : first == null || last == null ? List.<byte[]>of() : sampleKeys(first, last, SAMPLES)) {
            byte[] key = firstKey(table, index, new KeyRange(sampleKey, true, null, true), false);
            if (key != null) {
                KeyRange group = KeyRange.prefix(codec.prefix(key, parts));
                double rows = rows(table, index, group);
                largest = rows > largestRows ? group : largest;
                largestRows = Math.max(largestRows, rows);
                inverses += 1 / Math.max(1, rows);
                samples++;
            }
        }
        int groups = largestRows * FEW_GROUPS < entries ? FEW_GROUPS : countGroups(table, index, codec, parts);
        double average = samples == 0 ? 1 : groups < FEW_GROUPS ? entries / groups : samples / inverses;
        return new Sample(Math.max(1, average), rows(table), largest, largestRows, content(table));
    }

    /** Counts the values of the leading key parts, up to {@link #FEW_GROUPS}. */
    private int countGroups(TableDef table, @Nullable IndexDef index, KeyCodec codec, int parts) {
        int groups = 0;
        for (byte[] from = {}; from != null && groups < FEW_GROUPS; groups++) {
            byte[] key = firstKey(table, index, new KeyRange(from, true, null, true), false);
            if (key == null) {
                break;
            }
            from = KeyRange.successorOfPrefix(codec.prefix(key, parts));
        }
        return groups;
    }

    private byte @Nullable [] firstKey(TableDef table, @Nullable IndexDef index, KeyRange range, boolean descending) {
        TableView rows = view(table);
        RowCursor cursor = index == null ? rows.scan(range, descending) : rows.scanEntries(index, range, descending);
        if (!cursor.next()) {
            return null;
        }
        return index == null
                ? cursor.key()
                : Arrays.copyOf(cursor.key(), table.entries(index).keyLength(cursor.key()));
    }

    /** Returns evenly spaced keys, interpolating on the eight bytes that follow the common prefix. */
    static List<byte[]> sampleKeys(byte[] first, byte[] last, int count) {
        int common = 0;
        while (common < Math.min(first.length, last.length) && first[common] == last[common]) {
            common++;
        }
        long from = readLong(first, common);
        long distance = readLong(last, common) - from;
        List<byte[]> sampleKeys = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            long suffix = from + Long.divideUnsigned(distance, count) * i;
            byte[] sampleKey = Arrays.copyOf(first, common + Long.BYTES);
            for (int b = 0; b < Long.BYTES; b++) {
                sampleKey[common + b] = (byte) (suffix >>> Byte.SIZE * (Long.BYTES - 1 - b));
            }
            sampleKeys.add(sampleKey);
        }
        return sampleKeys;
    }

    private static long readLong(byte[] key, int from) {
        long number = 0;
        for (int i = from; i < from + Long.BYTES; i++) {
            number = number << 8 | (i < key.length ? key[i] & 0xFF : 0);
        }
        return number;
    }
}
