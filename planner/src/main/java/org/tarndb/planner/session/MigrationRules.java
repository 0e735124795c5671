package org.tarndb.planner.session;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.Analyze;
import org.tarndb.parser.ast.statement.Backup;
import org.tarndb.parser.ast.statement.CheckTable;
import org.tarndb.parser.ast.statement.Checkpoint;
import org.tarndb.parser.ast.statement.Explain;
import org.tarndb.parser.ast.statement.PublishTables;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.scan.AsOf;
import org.tarndb.planner.exec.scan.TableScan;
import org.tarndb.planner.exec.sort.Limit;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.schema.OnlineDdl;
import org.tarndb.txn.statement.MigrationGuard;

/**
 * The session's checks for a migration. It takes a statement's locks early, and rejects the work that {@code online_ddl =
 * require} forbids while writers wait. The results of a migration do not depend on this class, but on {@link
 * MigrationGuard}. Not thread-safe.
 */
final class MigrationRules {
    /** The limit for each count. It is not zero, because migration tools update their history before they commit. */
    private static final int MAX_ROWS = 10_000;

    private final SessionTransaction session;
    private final Runnable writeListener = this::onWrite;
    private @Nullable Runnable writeObserver;
    private boolean required;
    /** The migration's {@link MigrationGuard#lockedReads} at the start of the outermost statement. */
    private long lockedReads;

    // The rows since writers began to wait, or else since the start of the statement.
    private long read;
    private long written;

    MigrationRules(SessionTransaction session) {
        this.session = session;
    }

    /** Starts a statement. Returns false if it needs neither {@link #admit} nor {@link #openTables}. */
    boolean beforeStatement(OnlineDdl setting, boolean isOutermost) {
        boolean wasRequired = required;
        required = setting == OnlineDdl.REQUIRE;
        MigrationGuard guard = session.migration();
        if (isOutermost) {
            lockedReads = guard == null || guard.lockedReads() == 0 || session.transactionWithDdl() == null
                    ? 0
                    : guard.lockedReads();
        }
        return setting != OnlineDdl.OFF || wasRequired || (guard != null && guard.isActive());
    }

    /** Throws for a command that would process whole tables while writers wait, without operators that count rows. */
    void admit(Statement statement) {
        if (!required || !blocksWriters()) {
            read = 0;
            written = 0;
        } else if (statement instanceof CheckTable
                || statement instanceof Backup
                || statement instanceof Checkpoint
                || (statement instanceof Analyze analyze && analyze.vacuum())
                || statement instanceof PublishTables) {
            throw BlockingRequiredException.wouldBlock(
                    "It processes whole tables after a schema change in the same transaction.");
        }
    }

    /** Returns whether writers wait for the transaction's DDL or explicit locks, or for the statement's reads. */
    private boolean blocksWriters() {
        Transaction transaction = session.transactionWithDdl();
        return transaction != null
                && (transaction.migration().lockedReads() > lockedReads
                        || !session.blockedTableIds().isEmpty());
    }

    /** Returns whether a statement needs {@link #openTables}. */
    boolean appliesTo(DefaultPreparedSql prepared) {
        Transaction transaction = session.transactionWithDdl();
        return transaction != null
                && (required || transaction.migration().isActive())
                && (prepared.planned().executable().operators() != null
                        || !prepared.planned().privileges().requirements().isEmpty())
                && !(prepared.parsed().statement() instanceof Explain explain && !explain.analyze());
    }

    /** Opens the tables that a statement reads, unless it would scan all of one whose writers must not wait. */
    void openTables(PlannedStatement planned, Cancellation cancellation) {
        Transaction transaction = session.current();
        TableDef scanned = required ? findBlockedScan(planned) : null;
        if (scanned != null) {
            throw BlockingRequiredException.wouldBlock(
                    "It scans " + scanned.describe() + " after a schema change in the same transaction.");
        }
        session.openDefinitions(planned, false, cancellation);
        if (transaction.hasStages()
                && SessionBackfills.relatedTableIds(planned).anyMatch(transaction.deferredObjectIds()::contains)) {
            transaction.cutOver(cancellation);
        }
        planned.sizes().forEach(size -> transaction.open(size.table(), cancellation));
    }

    /** Returns a table that a statement scans completely while its writers wait, or null. */
    @Nullable
    TableDef findBlockedScan(PlannedStatement planned) {
        Set<Long> blocked = new HashSet<>(session.blockedTableIds());
        blocked.addAll(session.current().deferredObjectIds());
        return findScan(planned.plan().operators(), blocked, false);
    }

    /** @param limited whether a LIMIT stops reading the node's rows early */
    private static @Nullable TableDef findScan(@Nullable Plan node, Set<Long> tableIds, boolean limited) {
        if (node instanceof TableScan scan) {
            return scan.bounds().isAll() && tableIds.contains(scan.table().id()) && !(limited && scan.filter() == null)
                    ? scan.table()
                    : null;
        }
        if (node == null || node instanceof AsOf) {
            return null;
        }
        boolean stops = node instanceof Limit limit ? limit.fetch() != null : limited && node instanceof Project;
        return node.inputs().stream()
                .map(input -> findScan(input, tableIds, stops))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Throws if a writer waits for a table that the migration has read, while a job runs. */
    void requireNoWaitingWriter(Transaction transaction) {
        if (required) {
            transaction.migration().requireNoWaitingWriter();
        }
    }

    Runnable writeListener() {
        return writeListener;
    }

    /** Returns whether rows count toward the limits of {@code online_ddl = require}. A backfill has its own. */
    private boolean countsRows() {
        Transaction transaction = session.writing();
        return transaction == null || !transaction.isInSandbox();
    }

    void onRead(int rows) {
        if (!required) {
            return;
        }
        if (countsRows()) {
            read = check(read + rows, "reads");
        } else {
            Objects.requireNonNull(session.writing()).migration().pollWriters();
        }
    }

    /** Sets an action that runs for each written row, or removes it. */
    void setWriteObserver(@Nullable Runnable observer) {
        writeObserver = observer;
    }

    private void onWrite() {
        if (writeObserver != null) {
            writeObserver.run();
        }
        if (required && countsRows()) {
            written = check(written + 1, "writes");
        }
    }

    /** Returns the count to continue with. */
    private long check(long rows, String verb) {
        if (rows <= MAX_ROWS) {
            return rows;
        }
        if (blocksWriters()) {
            throw BlockingRequiredException.wouldBlock(
                    "The transaction " + verb + " more than " + MAX_ROWS + " rows after a schema change.");
        }
        return 0;
    }
}
