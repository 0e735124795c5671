package org.tarndb.planner.migration;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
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
import org.tarndb.planner.exec.scan.PartitionScan;
import org.tarndb.planner.exec.scan.TableScan;
import org.tarndb.planner.exec.sort.Limit;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.run.Pin;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.schema.OnlineDdl;

/**
 * The session's checks for a migration. It takes a statement's locks early, and rejects the work that {@code online_ddl =
 * require} forbids while writers wait. The results of a migration do not depend on this class, but on {@link
 * MigrationGuard}. Not thread-safe.
 */
public final class BlockingChecks {
    /** The limit for each count. It is not zero, because migration tools update their history before they commit. */
    private static final int MAX_ROWS = 10_000;

    private final MigrationHost session;
    private final Supplier<OnlineDdl> mode;
    private @Nullable Runnable writeObserver;
    private boolean required;
    /** The migration's {@link MigrationGuard#lockedReads} at the start of the outermost statement. */
    private long lockedReads;

    // The rows since writers began to wait, or else since the start of the statement.
    private long read;
    private long written;

    BlockingChecks(MigrationHost session, Supplier<OnlineDdl> mode) {
        this.mode = mode;
        this.session = session;
    }

    /** Starts a statement. Throws for a command that would process whole tables while writers wait. */
    public void beforeStatement(Statement statement, boolean isOutermost) {
        required = mode.get() == OnlineDdl.REQUIRE;
        Transaction transaction = withDdl();
        if (isOutermost) {
            lockedReads = transaction == null
                    ? 0
                    : transaction.migrations().migration().guard().lockedReads();
        }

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

    /** Returns the open transaction if it is a migration or has changed the schema otherwise, and else null. */
    @Nullable
    Transaction withDdl() {
        Transaction open = session.open();
        return open != null
                        && (open.migrations().isMigration() || open.migrations().hasChangedSchema())
                ? open
                : null;
    }

    /** Returns whether writers wait for the transaction's DDL or explicit locks, or for the statement's reads. */
    private boolean blocksWriters() {
        Transaction transaction = withDdl();
        return transaction != null
                && (transaction.migrations().migration().guard().lockedReads() > lockedReads
                        || !session.blockedTableIds().isEmpty());
    }

    /** Opens the tables that a statement reads, unless it would scan all of one whose writers must not wait. */
    void openTables(HostStatement statement, StatementContext context) {
        Transaction transaction = withDdl();
        if (transaction == null
                || !(required || transaction.migrations().isMigration())
                || (statement.planned().executable().operators() == null
                        && statement.planned().privileges().requirements().isEmpty())
                || (statement.parsed().statement() instanceof Explain explain && !explain.analyze())) {
            return;
        }
        try (Pin pin = session.database().stores().pin()) {
            session.refresh(statement, context);
            PartitionScan.choosePlans(statement.planned().plan().operators(), session::view, context);
            openTables(transaction, statement.planned(), context.cancellation());
        }
    }

    private void openTables(Transaction transaction, PlannedStatement planned, Cancellation cancellation) {
        TableDef scanned = required ? findBlockedScan(transaction, planned) : null;
        if (scanned != null) {
            throw BlockingRequiredException.wouldBlock(
                    "It scans " + scanned.describe() + " after a schema change in the same transaction.");
        }
        session.openDefinitions(planned, false, cancellation);
        if (transaction.migrations().hasStages() && StageChoice.usesDeferred(transaction, planned)) {
            transaction.migrations().cutOver(cancellation);
        }
        planned.sizes().forEach(size -> transaction.migrations().open(size.table(), cancellation));
    }

    /** Returns a table that a statement scans completely while its writers wait, or null. */
    @Nullable
    TableDef findBlockedScan(Transaction transaction, PlannedStatement planned) {
        Set<Long> blocked = new HashSet<>(session.blockedTableIds());
        blocked.addAll(transaction.migrations().deferredObjectIds());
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
    public void requireNoWaitingWriter(Transaction transaction) {
        if (required) {
            transaction.migrations().migration().guard().requireNoWaitingWriter();
        }
    }

    /** Returns whether rows count toward the limits of {@code online_ddl = require}. A backfill has its own. */
    private boolean countsRows() {
        Transaction transaction = session.writing();
        return transaction == null || !transaction.state().isInSandbox();
    }

    public void onRead(int rows) {
        if (!required) {
            return;
        }
        if (countsRows()) {
            read = check(read + rows, "reads");
        } else {
            Objects.requireNonNull(session.writing())
                    .migrations()
                    .migration()
                    .guard()
                    .pollWriters();
        }
    }

    /** Sets an action that runs for each written row, or removes it. */
    void setWriteObserver(@Nullable Runnable observer) {
        writeObserver = observer;
    }

    public void onWrite() {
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
