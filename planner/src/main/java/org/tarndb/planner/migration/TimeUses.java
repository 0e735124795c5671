package org.tarndb.planner.migration;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.query.TableLinks;
import org.tarndb.planner.analyzer.query.TableLinks.Column;
import org.tarndb.planner.analyzer.query.TableLinks.Reference;
import org.tarndb.planner.analyzer.query.TableLinks.Term;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.modify.ColumnValue;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.scan.FunctionScan;
import org.tarndb.planner.exec.scan.ValuesScan;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.function.StoredTimes;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.TypeKind;

/**
 * The uses of {@code now()} in a transaction. A migration takes a new time whenever it meets newer rows, so different
 * rows and statements may see different times. That is harmless unless the migration compares a stored time, several
 * references select rows by time, or one row meets two times (invariant M6). A time counts as compared unless it is
 * known to have gone only into certain columns, and those are known to be only copied. {@link #addStage}, {@link
 * #afterStatement} and {@link #onTriggerRead} have these proofs. Not thread-safe.
 */
final class TimeUses implements StoredTimes {
    /** The reads of one stage, or of other statements at one time. */
    static final class Use {
        /** The first time that was read, or null. */
        private @Nullable Instant time;

        /** Whether it has also read a later time. */
        private boolean hasSeveralTimes;

        private boolean isCompared;
        /** Whether the analysis or a check constraint accounts for the reads of a stage outside its triggers. */
        private boolean isExplained;
        /** Whether a value that it stores depends on both the time and a row, so that even its presence tells something. */
        private boolean dependsOnRows;
        /** The most references to one table, or branches of a set operation, through which it selects rows by time. */
        private long selections;
        /** Whether it has read the time for more than a value that a trigger assigns. */
        private boolean isDirect;
        /** The tables to whose rows its own expressions apply the time, as opposed to triggers and defaults. */
        private final Set<Long> tableIds = new HashSet<>();
        /** Whether it does so only to put the time into the rows that it inserts. */
        private boolean onlyInserts;
        /** The position in the transaction. */
        private int index;

        /** Returns whether nothing proves that its times are only stored. */
        private boolean mayBeCompared() {
            return isCompared || (isDirect && !isExplained);
        }

        /** Returns the number of ways in which it selects rows by time. A comparison can select rows too. */
        private long countSelections() {
            return time == null ? 0 : Math.max(isDirect ? selections : 0, mayBeCompared() ? 1 : 0);
        }
    }

    private final Supplier<Catalog> catalog;
    private final DrawnColumns drawnColumns;

    private final List<Use> uses = new ArrayList<>();
    /** The uses whose times a column may hold. A row may move, so a table counts with all its partitions. */
    private final Map<ObjectAddress, Set<Use>> stored = new HashMap<>();
    /** The columns on which stages depend in any way, for a trigger that first stores a time in a repair. */
    private final Map<ObjectAddress, Use> lastReaders = new HashMap<>();

    /** The stage that is running, or null. */
    private @Nullable Use stage;

    private @Nullable Use ordinary;
    private long reads;
    private @Nullable Instant lastRead;

    // The client's running statement, apart from its stages
    private @Nullable StatementTraits firstPlan;
    private final Set<StatementTraits> laterPlans = new HashSet<>();
    /** The latest of these that {@linkplain StatementTraits#hasTimelessInputs has timeless inputs}, or null. */
    private @Nullable StatementTraits timelessWrite;
    /** Whether it has read the time outside a trigger. */
    private boolean hasRead;

    /** Whether one of its data statements has read the time for itself. */
    private boolean hasReadInWrite;

    /** The number of reads before its first one whose destination is not known yet, or -1. */
    private long firstLooseRead = -1;

    /** Whether it has run anything but queries and DO blocks. */
    private boolean mayStore;

    /** The number of reads before the BEFORE triggers of the current row. */
    private long readsBeforeTriggers;

    /** The columns that the statement changes in that row, or null unless these triggers are running. */
    private @Nullable IntPredicate isChanged;

    /** Their table, once one of their conditions may depend on the time, or else null. */
    private @Nullable TableDef decided;

    TimeUses(Supplier<Catalog> catalog, DrawnColumns drawnColumns) {
        this.drawnColumns = drawnColumns;
        this.catalog = catalog;
    }

    private Use add() {
        Use use = new Use();
        use.index = uses.size();
        uses.add(use);
        return use;
    }

    int size() {
        return uses.size();
    }

    @Override
    public long reads() {
        return reads;
    }

    /** Forgets all uses but the first ones. */
    void truncate(int count) {
        forgetStatement();
        if (uses.isEmpty()) {
            return;
        }
        uses.subList(count, uses.size()).clear();
        ordinary = null;
        stored.values().forEach(sources -> sources.removeIf(use -> use.index >= count));
        if (count == 0) {
            stored.clear();
            lastReaders.clear();
            reads = 0;
        }
    }

    private void forgetStatement() {
        firstPlan = null;
        timelessWrite = null;
        laterPlans.clear();
        hasRead = false;
        hasReadInWrite = false;
        firstLooseRead = -1;
        mayStore = false;
        isChanged = null;
    }

    private long rootId(TableDef table) {
        return catalog.get().rootOf(table).id();
    }

    private Stream<ObjectAddress> columnsOf(TableDef table, int ordinal) {
        return columnsOf(catalog.get(), table, ordinal);
    }

    /** Returns a column, and the same one at all levels of its partitioned table. */
    static Stream<ObjectAddress> columnsOf(Catalog catalog, TableDef table, int ordinal) {
        String name = table.columns().get(ordinal).name();
        return catalog.withPartitions(catalog.rootOf(table)).stream()
                .filter(level -> level.ordinalOf(name) >= 0)
                .map(level -> ObjectAddress.column(level, level.ordinalOf(name)));
    }

    private Set<Use> storedIn(TableDef table, int ordinal) {
        return stored.isEmpty() || isChanged != null
                ? stored.getOrDefault(ObjectAddress.column(table, ordinal), Set.of())
                : columnsOf(table, ordinal)
                        .flatMap(column -> stored.getOrDefault(column, Set.of()).stream())
                        .collect(Collectors.toSet());
    }

    private void store(TableDef table, int ordinal, Use use) {
        columnsOf(table, ordinal)
                .forEach(column ->
                        stored.computeIfAbsent(column, key -> new HashSet<>()).add(use));
        use.isCompared |= table.columns().stream()
                .filter(ColumnDef::isGenerated)
                .flatMap(column -> Objects.requireNonNull(column.expression()).columns(table).stream())
                .anyMatch(table.columns().get(ordinal)::equals);
        // A cascade copies the value, or deletes by it.
        use.isCompared |= !isUuid(table, ordinal)
                && catalog.get().referencesToRowsOf(table).stream().anyMatch(reference -> {
                    TableDef referenced =
                            catalog.get().requireTable(reference.key().referencedTableId());
                    return referenced.referencedColumns(reference.key()).contains(referenced.ordinalOf(table, ordinal));
                });
    }

    /** Returns whether a column can hold a time only in a UUID, which no other time could make equal to another. */
    static boolean isUuid(TableDef table, int ordinal) {
        return table.columns().get(ordinal).type().kind() == TypeKind.UUID;
    }

    /** Returns the columns that each unique key or exclusion constraint uses, also in an expression or its predicate. */
    static Stream<IntPredicate> keysOf(TableDef table) {
        return Stream.concat(
                Stream.of(table.primaryKey()::contains),
                table.entries().stream().filter(key -> key.index().unique()).<IntPredicate>map(key -> key::usesColumn));
    }

    private static boolean isInKey(TableDef table, int ordinal) {
        return !isUuid(table, ordinal) && keysOf(table).anyMatch(key -> key.test(ordinal));
    }

    @Override
    public void onCompared(TableDef table, int ordinal) {
        compare(table, ordinal);
        drawnColumns.onOrdered(table, ordinal);
    }

    @Override
    public void onChecked(TableDef table, int ordinal) {
        if (stage != null) {
            stage.isExplained = true;
        }
        for (Use source : stored.getOrDefault(ObjectAddress.column(table, ordinal), Set.of())) {
            source.isCompared |= isStale(source, lastRead) && (stage == null || source.index < stage.index);
        }
    }

    private void compare(TableDef table, int ordinal) {
        storedIn(table, ordinal).forEach(use -> use.isCompared = true);
    }

    /** Reports the keys that ON CONFLICT compares, after the statement's own times have been stored. */
    private void compareKeys(TableModify plan) {
        if (plan.onConflict() != null) {
            compareAll(plan.table(), ordinal -> isInKey(plan.table(), ordinal));
        }
    }

    private void compareAll(TableDef table, IntPredicate columns) {
        ordinalsOf(table).filter(columns).forEach(ordinal -> compare(table, ordinal));
    }

    static IntStream ordinalsOf(TableDef table) {
        return IntStream.range(0, table.columns().size());
    }

    /**
     * Reports a read of the time. Those of a stage's checks and conversions do not count.
     *
     * @param isInWrite whether the reader is a data statement that runs no others and returns no rows
     */
    void onRead(Instant now, boolean isInSandbox, boolean isInTrigger, boolean isInWrite) {
        reads++;
        lastRead = now;
        if (stage != null) {
            stage.time = stage.time == null ? now : stage.time;
            stage.hasSeveralTimes |= !now.equals(stage.time);
            stage.isDirect |= !isInTrigger;
        } else if (!isInSandbox) {
            if (ordinary == null || !now.equals(ordinary.time)) {
                ordinary = add();
                ordinary.time = now;
                ordinary.isExplained = true;
            }
            hasRead |= !isInTrigger;
            ordinary.isDirect |= !isInTrigger;
            ordinary.isCompared |= isInTrigger && isChanged == null; // Nobody reports what this trigger assigns.
            hasReadInWrite |= isInWrite;
            firstLooseRead = firstLooseRead < 0 && !isInWrite ? reads - 1 : firstLooseRead;
        }
    }

    @Override
    public void onHiddenRead() {
        Use use = stage != null ? stage : ordinary;
        if (use != null) {
            use.isCompared = true;
        }
    }

    @Override
    public void onStored(TableDef table, int ordinal) {
        Use use = stage != null ? stage : ordinary;
        if (use != null && !storedIn(table, ordinal).contains(use)) {
            ObjectAddress column = ObjectAddress.column(table, ordinal);
            use.isCompared |= stage != null && lastReaders.getOrDefault(column, use).index > use.index;
            store(table, ordinal, use);
        }
    }

    @Override
    public void onFilled(TableDef table, int ordinal, long earlierReads) {
        onStored(table, ordinal);
        firstLooseRead = firstLooseRead >= earlierReads ? -1 : firstLooseRead;
    }

    @Override
    public void onConverted(TableDef table) {
        if (ordinary != null) {
            ordinary.selections++;
            select(ordinary, table);
        }
    }

    /** Records that a use selects rows of a table by time. */
    private void select(Use use, TableDef table) {
        use.isDirect = true;
        use.isExplained = true;
        use.selections = Math.max(1, use.selections);
        use.tableIds.add(rootId(table));
    }

    @Override
    public void beforeTriggers(IntPredicate changed) {
        readsBeforeTriggers = reads;
        isChanged = changed;
        decided = null;
    }

    @Override
    public void onTriggerDecision(TableDef table, boolean readsTime) {
        decided = readsTime || reads != readsBeforeTriggers ? table : decided;
    }

    @Override
    public void afterTriggers() {
        Use use = stage != null ? stage : ordinary;
        if (use != null && decided != null && reads != readsBeforeTriggers) {
            select(use, decided);
        }
        isChanged = null;
    }

    /** A test is harmless if it sees only one time, as in {@code NEW IS DISTINCT FROM OLD}. */
    @Override
    public void onTriggerRead(TableDef table, IntPredicate columns, boolean isTest) {
        Use reader = stage != null ? stage : ordinary;
        int position = reader == null ? uses.size() : reader.index;
        List<Use> sources = new ArrayList<>();
        int values = 0;
        for (int ordinal = 0; !stored.isEmpty() && ordinal < table.columns().size(); ordinal++) {
            List<Use> found =
                    Lists.filter(List.copyOf(storedIn(table, ordinal)), use -> stage == null || use.index <= position);
            if (!found.isEmpty() && columns.test(ordinal)) {
                sources.addAll(found);
                values += (Lists.anyMatch(found, use -> use != reader) ? 1 : 0)
                        + (isChanged != null && isChanged.test(ordinal) ? 1 : 0);
            }
        }

        if (!isTest || isChanged == null || values > 1 || reads != readsBeforeTriggers) {
            sources.forEach(use -> use.isCompared = true);
        }
    }

    @Override
    public void onWrite(TableDef table, Write write) {
        if (hasRead && stage == null) {
            // The client's own parameters cannot hold a time that is still open, but those of EXECUTE can.
            boolean viaInputs = timelessWrite == null
                    || timelessWrite.planned().plan() != write
                    || (timelessWrite != firstPlan
                            && !timelessWrite.planned().plan().parameterTypes().isEmpty());
            ordinalsOf(table)
                    .filter(ordinal -> write.mayStoreTime(ordinal, viaInputs))
                    .forEach(ordinal -> onStored(table, ordinal));
        }
    }

    /** Reports that the running statement passes on values, such as a variable or a setting, that may be its time. */
    void onEscape() {
        markComparedIf(firstLooseRead >= 0 || hasReadInWrite);
    }

    private void markComparedIf(boolean mayBeCompared) {
        if (mayBeCompared && ordinary != null) {
            ordinary.isCompared = true;
        }
    }

    /** Reports that no replay can reach the statements so far, whose times any later one may compare. */
    void onLogEnd() {
        uses.forEach(use -> use.isCompared = true);
    }

    /** Reports a statement that is not a stage. */
    void beforeOrdinary(StatementTraits statement) {
        mayStore |= statement.mayStore;
        timelessWrite = statement.hasTimelessInputs ? statement : timelessWrite;
        if (firstPlan == null) {
            firstPlan = statement;
        } else if (statement != firstPlan) {
            laterPlans.add(statement);
        }
    }

    private Stream<Use> storedFor(PlannedStatement planned) {
        return planned.privileges().requirements().stream()
                .filter(required -> required.privilege() == Privilege.SELECT)
                .flatMap(required -> required.object() instanceof TableDef table
                        ? required.addresses()
                                .filter(address -> address.kind() == ObjectKind.COLUMN)
                                .flatMap(column -> storedIn(table, table.ordinalOfNumber(column.part())).stream())
                        : Stream.empty());
    }

    /**
     * Ends the client's statement. Any stored time that it has read counts as compared. So does its own time, unless it
     * has stored nothing, or is a single data statement, which can only store it in its target.
     *
     * @return whether it has read a stored time
     */
    boolean afterStatement() {
        markComparedIf(firstLooseRead >= 0
                && mayStore
                && !(firstPlan != null
                        && laterPlans.isEmpty()
                        && firstPlan.planned().plan() instanceof TableModify));
        boolean readsStored = false;
        if (firstPlan != null && !uses.isEmpty()) {
            laterPlans.add(firstPlan);
            for (StatementTraits statement : laterPlans) {
                List<Use> found = stored.isEmpty()
                        ? List.of()
                        : storedFor(statement.planned()).toList();
                found.forEach(use -> use.isCompared = true);
                readsStored |= !found.isEmpty();
                if (statement.planned().executable() instanceof TableModify plan) {
                    compareKeys(plan);
                }
                if (hasRead && ordinary != null && statement.maySelectByTime) {
                    ordinary.selections = Math.max(1, ordinary.selections);
                    ordinary.dependsOnRows = true;
                    for (TableDef table :
                            StageChoice.tablesOf(statement.planned()).toList()) {
                        select(ordinary, table);
                    }
                }
            }
        }
        forgetStatement();
        return readsStored;
    }

    /**
     * Adds a stage.
     *
     * @param values the assigned values, by ordinal
     */
    Use addStage(TableModify plan, TableLinks links, Map<Integer, Column> values) {
        Use use = add();
        markComparedIf(
                firstLooseRead >= 0); // A variable, an argument or dynamic SQL may have passed a time to the stage.
        recordRows(use, plan, links, values.values());
        for (Reference reference : links.references()) {
            for (int ordinal = 0; ordinal < reference.table.columns().size(); ordinal++) {
                if (reference.reads(ordinal)) {
                    columnsOf(reference.table, ordinal).forEach(column -> lastReaders.put(column, use));
                    storedIn(reference.table, ordinal).forEach(source -> source.isCompared |= source.dependsOnRows);
                }
                if (isUuid(reference.table, ordinal) ? reference.orders(ordinal) : reference.compares(ordinal)) {
                    compare(reference.table, ordinal);
                }
            }
        }
        TableModify.OnConflict conflict = plan.onConflict();
        List<ColumnValue> updated =
                conflict == null ? List.of() : conflict.action().values();
        if (!updated.isEmpty()) { // The links do not describe DO UPDATE.
            compareAll(plan.table(), ordinal -> true);
            links.references().forEach(reference -> compareAll(reference.table, reference::reads));
            updated.stream()
                    .map(ColumnValue::ordinal)
                    .filter(ordinal -> plan.mayStoreTime(ordinal, true))
                    .forEach(ordinal -> store(plan.table(), ordinal, use));
        }
        // A copy follows the time of its own row, which a repair keeps current. That of another row may be older.
        boolean hasOwnRow = plan.operation() != TableModify.Operation.INSERT
                || links.references().size() == 1;
        Map<Integer, Set<Use>> sources = new HashMap<>();
        values.forEach((ordinal, value) -> {
            Set<Use> found = new HashSet<>();
            for (Term input : value.inputs()) {
                TableDef table = input.reference().table;
                int read = ((ColumnRef) input.expr()).index();
                for (Use source : read < table.columns().size() ? storedIn(table, read) : Set.<Use>of()) {
                    source.isCompared |= !(isUuid(table, read) && isUuid(plan.table(), ordinal))
                            && (value.readsTime()
                                    || value.inputs().size() > 1
                                    || !hasOwnRow
                                    || input.reference() != links.references().get(0));
                    found.add(source);
                }
            }
            if (value.readsTime()) {
                use.dependsOnRows |= value.readsRows();
                found.add(use);
            }
            sources.put(ordinal, found);
        });
        sources.forEach((ordinal, found) -> found.forEach(source -> store(plan.table(), ordinal, source)));
        compareKeys(plan);
        return use;
    }

    /** Returns whether a data statement that reads no table may select its rows by time. */
    static boolean maySelect(TableModify plan) {
        return selectsOnConflict(plan)
                || maySelect(plan.operators())
                || mayDecide(plan.actions().stream()
                        .flatMap(action -> action.values().stream())
                        .map(value -> value.value().source()));
    }

    private static boolean maySelect(@Nullable Plan node) {
        if (node instanceof Project project) {
            return mayDecide(project.expressions().stream().map(CompiledExpr::source)) || maySelect(project.input());
        }
        if (node instanceof ValuesScan values) {
            return mayDecide(values.rows().stream().flatMap(List::stream).map(CompiledExpr::source));
        }
        if (node instanceof FunctionScan scan) {
            return scan.arguments().stream().flatMap(List::stream).anyMatch(value -> Exprs.mayReadTime(value.source()));
        }
        return node != null;
    }

    private static boolean selectsOnConflict(TableModify plan) {
        return mayDecide(RepairPlanner.conflictExpressions(plan));
    }

    /** Returns whether an expression may decide by the time, which any column of its input may hold. */
    private static boolean mayDecide(Stream<Expr> expressions) {
        return expressions.anyMatch(expr -> Exprs.mayDecideByTime(expr, ColumnRef.class::isInstance));
    }

    /** Records how a stage's own expressions apply the time to rows. */
    private void recordRows(Use use, TableModify plan, TableLinks links, Collection<Column> values) {
        List<Long> tableIds = new ArrayList<>(Lists.map(links.references(), reference -> rootId(reference.table)));
        boolean inserts = plan.operation() == TableModify.Operation.INSERT;
        if (links.selectsByTime()) {
            tableIds.forEach(id -> use.selections = Math.max(use.selections, Collections.frequency(tableIds, id)));
        }
        use.selections = Math.max(use.selections, links.selectsByTimeInSeveralBranches() ? 2 : 0);
        use.isExplained =
                links.mayReadTime() || RepairPlanner.conflictExpressions(plan).anyMatch(Exprs::mayReadTime);
        if (use.isExplained && (tableIds.isEmpty() ? maySelect(plan) : selectsOnConflict(plan))) {
            tableIds.add(rootId(plan.table()));
            use.selections = Math.max(1, use.selections);
        }
        // The values of an INSERT include defaults, but the output of its query does not.
        List<Column> times = Lists.filter(inserts ? links.output() : List.copyOf(values), Column::readsTime);
        if (use.selections > 0 || !times.isEmpty()) {
            use.tableIds.addAll(tableIds);
            use.onlyInserts = inserts && use.selections == 0 && Lists.noneMatch(times, Column::readsRows);
        }
    }

    /** Runs the plan of a stage. */
    long runStage(Use use, LongSupplier plan) {
        stage = use;
        try {
            return plan.getAsLong();
        } finally {
            stage = null;
        }
    }

    private static boolean isStale(Use use, @Nullable Instant now) {
        return now != null && use.time != null && !use.time.equals(now);
    }

    /** Returns whether a statement has read a time that the migration has replaced with {@code now}. */
    boolean hasStale(@Nullable Instant now) {
        return uses.stream().anyMatch(use -> isStale(use, now));
    }

    boolean hasAny() {
        return uses.stream().anyMatch(use -> use.time != null);
    }

    /**
     * Returns whether a constraint sees several times: a key in one column, where they would have collided if they were
     * one, or any constraint in two.
     */
    private boolean isMixedInConstraint(ObjectAddress column, Set<Use> sources, @Nullable Instant now) {
        TableDef table = catalog.get().table(column.id());
        int ordinal = table == null ? -1 : table.ordinalOfNumber(column.part());
        if (table == null || ordinal < 0 || sources.stream().noneMatch(use -> isStale(use, now))) {
            return false;
        }
        Stream<IntPredicate> checks = table.rowChecks().stream()
                .map(check -> check.condition().columns(table))
                .map(inputs -> input -> inputs.contains(table.columns().get(input)));
        boolean isInKey = isInKey(table, ordinal);
        return (isInKey && (sources.size() > 1 || sources.iterator().next().hasSeveralTimes))
                || Stream.concat(checks, keysOf(table).filter(key -> isInKey))
                        .filter(constraint -> constraint.test(ordinal))
                        .flatMapToInt(constraint -> ordinalsOf(table).filter(constraint))
                        .filter(other -> other != ordinal)
                        .mapToObj(other -> storedIn(table, other))
                        .flatMap(Set::stream)
                        .anyMatch(use -> use.time != null && !sources.equals(Set.of(use)));
    }

    /** Returns whether the result may differ from one with a single time. */
    boolean areMixed(@Nullable Instant now) {
        List<Use> direct = Lists.filter(uses, use -> use.isDirect);
        long selections = uses.stream().mapToLong(Use::countSelections).sum();
        return Lists.anyMatch(
                        uses,
                        use -> isStale(use, now)
                                && (use.mayBeCompared()
                                        || (use.countSelections() > 0 && selections > 1)
                                        || (use.isDirect && Lists.anyMatch(direct, other -> shareRows(use, other)))))
                || stored.entrySet().stream()
                        .anyMatch(column -> isMixedInConstraint(column.getKey(), column.getValue(), now));
    }

    private static boolean shareRows(Use first, Use second) {
        return first != second
                && !(first.onlyInserts && second.onlyInserts)
                && !Collections.disjoint(first.tableIds, second.tableIds);
    }
}
