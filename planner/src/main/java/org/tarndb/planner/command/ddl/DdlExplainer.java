package org.tarndb.planner.command.ddl;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.command.ddl.DdlCommand.Form;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreStatus;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.ddl.DdlPlan;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.memory.MemoryAccount;
import org.tarndb.txn.schema.OnlineDdl;

/** The formatter for EXPLAIN of DDL. It omits the objects that no other transaction can use. */
final class DdlExplainer {
    private final SessionControl session;
    private final DatabaseVersion committed;
    private final DdlPlan plan;
    private final Form form;
    private final @Nullable String blockingReason;
    private final boolean estimates;
    private final List<String> lines = new ArrayList<>();
    private final Set<Long> countedIds = new HashSet<>();

    /** @param blockingReason why writers would wait while the statement reads rows, or null if they would not */
    DdlExplainer(SessionControl session, DdlPlan plan, Form form, @Nullable String blockingReason, boolean estimates) {
        this.session = session;
        this.committed = session.database().confirmedVersion();
        this.plan = plan;
        this.form = form;
        this.blockingReason = blockingReason;
        this.estimates = estimates;
    }

    List<String> lines() {
        boolean rejected = blockingReason != null
                && (form == Form.JOB || (form == Form.PROVISIONAL && session.onlineDdl() == OnlineDdl.REQUIRE));
        add(
                "Method",
                rejected
                        ? "rejected"
                        : blockingReason != null ? "blocking" : plan.work().isEmpty() ? "instant" : "online");
        if (blockingReason != null) {
            add("Reason", blockingReason);
        }
        if (!rejected) {
            plan.work().stream().distinct().forEach(this::addWork);
            plan.locks().keySet().forEach(this::addEngineChange);
            addLocks();
        }
        return lines;
    }

    private void add(String label, String text) {
        lines.add("  " + label + ": " + text);
    }

    private void addWork(DdlPlan.Work work) {
        TableDef table = plan.catalog().table(work.tableId());
        if (table == null) {
            return; // The statement drops the table later.
        }
        String name = "\"" + work.name() + "\"";
        switch (work.kind()) {
            case CHECK -> addWork("check " + name + " in", table, 0);
            case FOREIGN_KEY -> addWork("check foreign key " + name + " in", table, 0);
            case INDEX ->
                addWork(
                        "build index " + name + " of",
                        table,
                        table.indexes().stream()
                                .filter(index -> index.name().equals(work.name()))
                                .mapToLong(index -> indexBytes(table, index))
                                .max()
                                .orElse(0));
            case REWRITE -> addWork("apply " + name + " by rewriting", table, rewriteBytes(table, work.name()));
        }
    }

    private void addEngineChange(long id) {
        TableDef before = committed.catalog().table(id);
        TableDef after = plan.catalog().table(id);
        if (before != null && after != null && before.engine() != after.engine()) {
            addWork(
                    "after the commit, move to engine "
                            + requireNonNull(after.engine()).sqlName() + " the data of",
                    after,
                    rowBytes(after)
                            + after.indexes().stream()
                                    .mapToLong(index -> indexBytes(after, index))
                                    .sum());
        }
    }

    private void addWork(String action, TableDef table, long bytes) {
        add(
                "Work",
                action + " " + table.describe()
                        + (estimates ? "  rows=" + rowsOf(table).size() : "")
                        + (estimates && bytes > 0 ? " space=" + MemoryAccount.formatSize(bytes) : ""));
    }

    private SortedStore rowsOf(TableDef table) {
        return committed.table(table.id()) == null
                ? SortedStore.empty()
                : requireNonNull(committed.table(table.id())).rows();
    }

    private long rowBytes(TableDef table) {
        StoreStatus status = StoreStatus.of(rowsOf(table));
        return table.engine() == TableEngine.MEMORY ? status.loadedBytes() : status.diskBytes() + status.heapBytes();
    }

    /** Counts each store once. A job keeps the indexes whose entries do not change. */
    private long rewriteBytes(TableDef table, String column) {
        int ordinal = table.ordinalOf(column);
        boolean allIndexes =
                blockingReason != null || ordinal < 0 || table.primaryKey().contains(ordinal);
        long bytes = countedIds.add(table.id()) ? rowBytes(table) : 0;
        for (IndexDef index : table.indexes()) {
            if ((allIndexes || table.entries(index).usesColumn(ordinal))
                    && plan.work().stream()
                            .noneMatch(work -> work.kind() == DdlPlan.Work.Kind.INDEX
                                    && work.name().equals(index.name()))
                    && countedIds.add(index.id())) {
                bytes += indexBytes(table, index);
            }
        }
        return bytes;
    }

    /** Assumes columns of equal size, and counts the overhead of an entry or a row as one more column. */
    private long indexBytes(TableDef table, IndexDef index) {
        long columns = IntStream.range(0, table.columns().size())
                .filter(ordinal -> table.primaryKey().contains(ordinal)
                        || table.entries(index).usesColumn(ordinal))
                .count();
        return rowBytes(table) * (columns + 1) / (table.columns().size() + 1);
    }

    private void addLocks() {
        boolean deferred = form != Form.DIRECT && blockingReason == null;
        boolean excludes = false;
        for (long id : form == Form.BUILD ? Set.<Long>of() : plan.locks().keySet()) {
            SchemaObject object = committed.catalog().object(id);
            LockMode mode = requireNonNull(plan.locks().get(id));
            if (object != null
                    && !object.name().isTemporary()
                    && (object instanceof TableDef || mode != LockMode.ACCESS_SHARE)) {
                excludes |= mode.excludesWriters();
                add(
                        "Lock",
                        mode + " on " + object.describe()
                                + (deferred && mode.excludesWriters() ? " at the cut-over" : ""));
            }
        }
        String wait;
        if (blockingReason != null) {
            wait = "wait during the work and until the transaction ends";
        } else if (!excludes) {
            wait = WriterWaits.NONE;
        } else if (form == Form.JOB) {
            wait = "wait only for the cut-over";
        } else {
            wait = "wait from " + (deferred ? "the cut-over" : "this statement") + " until the transaction ends";
        }
        lines.add(WriterWaits.line(session, wait));
    }
}
