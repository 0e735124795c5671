package org.tarndb.planner.session;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.Analyze;
import org.tarndb.parser.ast.statement.Backup;
import org.tarndb.parser.ast.statement.CheckTable;
import org.tarndb.parser.ast.statement.Checkpoint;
import org.tarndb.parser.ast.statement.PublishTables;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.command.ddl.DdlCommand;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.scan.AsOf;
import org.tarndb.planner.exec.scan.TableScan;
import org.tarndb.planner.exec.sort.Limit;
import org.tarndb.planner.exec.statement.EagerQueryPlan;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.txn.Transaction;

/** The rules of {@code online_ddl} for a query or a row change in a transaction that has changed the schema. */
final class MigrationRules {
    private MigrationRules() {}

    /**
     * Cuts over if the statement uses an object whose lock has been deferred. Other statements leave writers running.
     *
     * @param rejectsScans whether to throw if the statement would scan a whole table whose writers wait
     */
    static void apply(
            SessionTransaction session, PlannedStatement planned, boolean rejectsScans, Cancellation cancellation) {
        Transaction transaction = session.current();
        Set<Long> deferred = transaction.deferredObjectIds();
        boolean cutsOver = !Collections.disjoint(deferred, usedIds(planned))
                || ((planned.plan().hasEffects() || planned.executable() instanceof EagerQueryPlan)
                        && deferred.stream().anyMatch(id -> planned.catalog().object(id) instanceof SequenceDef));
        if (rejectsScans) {
            Set<Long> blocked = new HashSet<>(session.blockedTableIds());
            if (cutsOver) {
                deferred.stream()
                        .filter(id -> planned.catalog().table(id) != null)
                        .forEach(blocked::add);
            }
            rejectScans(planned.plan().operators(), blocked, false);
        }
        if (cutsOver) {
            transaction.cutOver(cancellation);
        }
    }

    private static Set<Long> usedIds(PlannedStatement planned) {
        Set<Long> written = new HashSet<>();
        Set<Long> used = new HashSet<>();
        planned.sources().forEach(source -> used.add(source.id()));
        planned.targets().forEach(target -> addWritten(planned.catalog(), target, written, used));
        used.addAll(written);
        return used;
    }

    /** Adds a table, and those that its foreign key checks and referential actions can reach. */
    private static void addWritten(Catalog catalog, TableDef table, Set<Long> written, Set<Long> read) {
        if (written.add(table.id())) {
            table.foreignKeys().forEach(key -> read.add(key.referencedTableId()));
            catalog.referencesTo(table.id())
                    .forEach(reference -> addWritten(catalog, reference.table(), written, read));
        }
    }

    /** @param limited whether a LIMIT stops reading the node's rows early */
    private static void rejectScans(@Nullable Plan node, Set<Long> blockedIds, boolean limited) {
        if (node instanceof TableScan scan) {
            if (scan.bounds().isAll()
                    && blockedIds.contains(scan.table().id())
                    && !(limited && scan.filter() == null)) {
                throw DdlCommand.wouldBlock(
                        "It scans " + scan.table().describe() + " after a schema change in the same transaction.");
            }
        } else if (node != null && !(node instanceof AsOf)) {
            boolean stops = node instanceof Limit limit ? limit.fetch() != null : limited && node instanceof Project;
            node.inputs().forEach(input -> rejectScans(input, blockedIds, stops));
        }
    }

    /** The rows that a transaction has read and written under {@code require} while its DDL excludes writers. */
    static final class RowLimit {
        /** The limit for each count. It is not zero, because migration tools update their history before they commit. */
        private static final int MAX_ROWS = 10_000;

        private long read;
        private long written;

        void onRead(int rows) {
            read += rows;
            check(read, "reads");
        }

        void onWrite() {
            check(++written, "writes");
        }

        private static void check(long rows, String verb) {
            if (rows > MAX_ROWS) {
                throw DdlCommand.wouldBlock(
                        "The transaction " + verb + " more than " + MAX_ROWS + " rows after a schema change.");
            }
        }

        /** Throws for a command that processes whole tables without operators, which would count the rows. */
        static void rejectUncounted(Statement statement) {
            if (statement instanceof CheckTable
                    || statement instanceof Backup
                    || statement instanceof Checkpoint
                    || (statement instanceof Analyze analyze && analyze.vacuum())
                    || statement instanceof PublishTables) {
                throw DdlCommand.wouldBlock("It processes whole tables after a schema change in the same transaction.");
            }
        }
    }
}
