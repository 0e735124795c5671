package org.tarndb.planner.migration;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.query.TableLinks;
import org.tarndb.planner.analyzer.query.TableLinks.Column;
import org.tarndb.planner.analyzer.query.TableLinks.Reference;
import org.tarndb.planner.analyzer.query.TableLinks.Term;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Lists;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.TableDef;

/**
 * The uses of {@code now()} in a transaction. A migration takes a new time whenever it meets newer rows, so different
 * rows and statements may see different times. That is harmless unless the migration compares a stored time, or several
 * references select the rows of one table by time (invariant M6). Not thread-safe.
 */
final class TimeUses {
    /** The reads of one stage, or of other statements at one time. */
    static final class Use {
        /** The first time that was read, or null. */
        private @Nullable Instant time;

        private boolean isCompared;
    }

    private final List<Use> uses = new ArrayList<>();
    /** The uses whose times a column may hold. The columns of a partition count as those of its root. */
    private final Map<ObjectAddress, Set<Use>> stored = new HashMap<>();
    /** The columns on which stages depend in any way, for a trigger that first stores a time in a repair. */
    private final Map<ObjectAddress, Use> lastReaders = new HashMap<>();
    /** The uses that select rows by time, once for each reference, by table ID. */
    private final Map<Long, List<Use>> selectors = new HashMap<>();

    /** The stage that is running, or null. */
    private @Nullable Use stage;

    private @Nullable Use ordinary;
    private long reads;
    /** Whether a query before the migration has streamed its rows, whose reads of the time are not reported. */
    private boolean hasStreamed;

    // The client's running statement, apart from its stages
    private final Set<PlannedStatement> plans = Collections.newSetFromMap(new IdentityHashMap<>(2));
    /** Whether it has read the time outside a trigger. */
    private boolean hasRead;

    int size() {
        return uses.size();
    }

    /** Returns a number that grows with each read. */
    long reads() {
        return reads;
    }

    /** Forgets all uses but the first ones. */
    void truncate(int count) {
        uses.subList(count, uses.size()).clear();
        ordinary = null;
        hasStreamed &= count > 0;
        plans.clear();
        hasRead = false;
        if (count == 0) {
            stored.clear();
            lastReaders.clear();
            selectors.clear();
        }
    }

    private static TableDef rootOf(Catalog catalog, TableDef table) {
        List<TableDef> levels = catalog.withAncestors(table);
        return levels.get(levels.size() - 1);
    }

    private static ObjectAddress columnOf(Catalog catalog, TableDef table, int ordinal) {
        TableDef root = rootOf(catalog, table);
        int inRoot = root.ordinalOf(table.columns().get(ordinal).name());
        return inRoot < 0 ? ObjectAddress.column(table, ordinal) : ObjectAddress.column(root, inRoot);
    }

    private Set<Use> storedIn(Catalog catalog, TableDef table, int ordinal) {
        return stored.getOrDefault(columnOf(catalog, table, ordinal), Set.of());
    }

    private void store(Catalog catalog, TableDef table, int ordinal, Use use) {
        stored.computeIfAbsent(columnOf(catalog, table, ordinal), key -> new HashSet<>())
                .add(use);
        use.isCompared |= table.columns().stream()
                .filter(ColumnDef::isGenerated)
                .flatMap(column -> Objects.requireNonNull(column.expression()).columns(table).stream())
                .anyMatch(table.columns().get(ordinal)::equals);
    }

    /** Reports that a value or a row's existence depends on a column in another way than by copying it. */
    void onCompared(Catalog catalog, TableDef table, int ordinal) {
        storedIn(catalog, table, ordinal).forEach(use -> use.isCompared = true);
    }

    /** Reports the keys that ON CONFLICT compares, after the statement's own times have been stored. */
    private void compareKeys(Catalog catalog, TableModify plan) {
        for (int ordinal = 0;
                plan.onConflict() != null && ordinal < plan.table().columns().size();
                ordinal++) {
            if (plan.table().isKeyColumn(ordinal)) {
                onCompared(catalog, plan.table(), ordinal);
            }
        }
    }

    /** Reports a read of the time. Those of a stage's checks and conversions do not count. */
    void onRead(Instant now, boolean isInSandbox, boolean isInTrigger) {
        reads++;
        if (stage != null) {
            stage.time = stage.time == null ? now : stage.time;
        } else if (!isInSandbox) {
            if (ordinary == null || !now.equals(ordinary.time)) {
                ordinary = new Use();
                ordinary.time = now;
                uses.add(ordinary);
            }
            hasRead |= !isInTrigger;
        }
    }

    /** Reports that a trigger or DDL has assigned a value to a column after reading the time. */
    void onStored(Catalog catalog, TableDef table, int ordinal) {
        Use use = stage != null ? stage : ordinary;
        if (use != null && !storedIn(catalog, table, ordinal).contains(use)) {
            ObjectAddress column = columnOf(catalog, table, ordinal);
            use.isCompared |= stage != null && uses.indexOf(lastReaders.get(column)) > uses.indexOf(use);
            store(catalog, table, ordinal, use);
        }
    }

    /** Reports a write outside the stages. */
    void afterWrite(Catalog catalog, TableDef table, IntPredicate mayStoreTime) {
        if (hasRead && stage == null) {
            IntStream.range(0, table.columns().size())
                    .filter(mayStoreTime)
                    .forEach(ordinal -> onStored(catalog, table, ordinal));
        }
    }

    /** Reports that the running statement passes on values, such as a variable or a setting, that may be its time. */
    void onEscape() {
        if (hasRead && ordinary != null) {
            ordinary.isCompared = true;
        }
    }

    void onStreamed() {
        hasStreamed = true;
    }

    /** Reports a statement that is not a stage. */
    void beforeOrdinary(PlannedStatement planned) {
        plans.add(planned);
    }

    /** Returns whether a statement reads a column that holds a time of this transaction. */
    boolean readsStored(PlannedStatement planned) {
        return !stored.isEmpty() && storedFor(planned).findAny().isPresent();
    }

    private Stream<Use> storedFor(PlannedStatement planned) {
        return planned.privileges().requirements().stream()
                .filter(required -> required.privilege() == Privilege.SELECT)
                .flatMap(required -> required.object() instanceof TableDef table
                        ? required.addresses()
                                .filter(address -> address.kind() == ObjectKind.COLUMN)
                                .flatMap(column ->
                                        storedIn(planned.catalog(), table, table.ordinalOfNumber(column.part()))
                                                .stream())
                        : Stream.empty());
    }

    /** Ends the client's statement. Any stored time that it has read counts as compared, unless it only returns it. */
    void afterStatement(boolean isQuery) {
        for (PlannedStatement planned : uses.isEmpty() ? Set.<PlannedStatement>of() : plans) {
            if (!stored.isEmpty() && (hasRead || !isQuery || plans.size() > 1)) {
                storedFor(planned).forEach(use -> use.isCompared = true);
            }
            if (planned.executable() instanceof TableModify plan) {
                compareKeys(planned.catalog(), plan);
            }
            for (int i = 0; hasRead && ordinary != null && i < planned.sizes().size(); i++) {
                List<Use> others =
                        selectorsOf(planned.catalog(), planned.sizes().get(i).table());
                if (!others.contains(ordinary)) {
                    others.add(ordinary);
                }
            }
        }
        plans.clear();
        hasRead = false;
    }

    private List<Use> selectorsOf(Catalog catalog, TableDef table) {
        return selectors.computeIfAbsent(rootOf(catalog, table).id(), id -> new ArrayList<>());
    }

    /**
     * Adds a stage.
     *
     * @param values the assigned values, by ordinal
     */
    Use addStage(Catalog catalog, TableModify plan, TableLinks links, Map<Integer, Column> values) {
        Use use = new Use();
        uses.add(use);
        onEscape(); // A variable, an argument or dynamic SQL may have passed a time to the stage.
        for (Reference reference : links.references()) {
            if (links.selectsByTime()) {
                selectorsOf(catalog, reference.table).add(use);
            }
            for (int ordinal = 0; ordinal < reference.table.columns().size(); ordinal++) {
                if (reference.reads(ordinal)) {
                    lastReaders.put(columnOf(catalog, reference.table, ordinal), use);
                }
                if (reference.compares(ordinal)) {
                    onCompared(catalog, reference.table, ordinal);
                }
            }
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
                for (Use source : read < table.columns().size() ? storedIn(catalog, table, read) : Set.<Use>of()) {
                    source.isCompared |= value.readsTime()
                            || value.inputs().size() > 1
                            || !hasOwnRow
                            || input.reference() != links.references().get(0);
                    found.add(source);
                }
            }
            if (value.readsTime()) {
                found.add(use);
            }
            sources.put(ordinal, found);
        });
        sources.forEach((ordinal, found) -> found.forEach(source -> store(catalog, plan.table(), ordinal, source)));
        compareKeys(catalog, plan);
        return use;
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
        return (hasStreamed && now != null) || uses.stream().anyMatch(use -> isStale(use, now));
    }

    boolean hasAny() {
        return uses.stream().anyMatch(use -> use.time != null);
    }

    /** Returns whether the result may differ from one with a single time. */
    boolean areMixed(@Nullable Instant now) {
        Set<Use> live = now == null ? Set.of() : Set.copyOf(uses);
        return live.stream().anyMatch(use -> use.isCompared && isStale(use, now))
                || selectors.values().stream()
                        .map(all -> Lists.filter(all, use -> use.time != null && live.contains(use)))
                        .anyMatch(all -> all.size() > 1 && Lists.anyMatch(all, use -> isStale(use, now)));
    }
}
