package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;

/** A driver that advances the journal and checkpoint threads of a {@link ModelRun} and injects disk faults. */
final class ModelDisk {
    /** Excludes the operations with which statements and the checks read runs. */
    private static final List<Operation> FAULTY_OPERATIONS =
            List.copyOf(EnumSet.complementOf(EnumSet.of(Operation.OPEN, Operation.READ)));

    private final TestDatabase db;
    private final SimulatedFileSystem files;
    private final ModelVersions model;
    private @Nullable Call<?> checkpoint;
    private long checkpointCsn;
    private boolean faultInjected;

    ModelDisk(TestDatabase db, SimulatedFileSystem files, ModelVersions model) {
        this.db = db;
        this.files = files;
        this.model = model;
    }

    boolean hasInjectedFault() {
        return faultInjected;
    }

    private Actor journal() {
        return db.scheduler.background("tarn journal");
    }

    private Actor checkpointer() {
        return db.scheduler.background("tarn-checkpoint");
    }

    String journalEvent(Random random) {
        if (random.nextInt(3) > 0) {
            journal().proceed();
            return "journal writes";
        }
        journal().proceedOnce();
        return "journal performs one file operation";
    }

    String checkpointEvent(Random random) {
        int choice = random.nextInt(10);
        if (choice < 2 && checkpoint == null) {
            checkpointCsn = db.database.confirmedVersion().csn();
            checkpoint = db.scheduler.actor("checkpoint").submit(db.database::checkpoint);
            return "checkpoint";
        } else if (choice < 3) {
            faultInjected = true;
            Operation operation = FAULTY_OPERATIONS.get(random.nextInt(FAULTY_OPERATIONS.size()));
            files.fail(operation, "**/checkpoint{,/**}", random.nextInt(3), 1, Fault.DISK_FULL);
            return "an upcoming checkpoint " + operation + " will fail";
        } else if (choice < 5) {
            checkpointer().proceed();
            return "checkpoint thread runs";
        }
        for (int turns = 1 + random.nextInt(6); turns > 0; turns--) {
            checkpointer().proceedOnce();
        }
        return "checkpoint performs some file operations";
    }

    /** Checks the result of a finished checkpoint and, on success, marks its version as durable in the model. */
    void check() {
        Call<?> request = checkpoint;
        if (request == null || !request.isDone()) {
            return;
        }
        checkpoint = null;
        if (request.failure() instanceof TarnException e) {
            boolean allowed = faultInjected || e.code() == ErrorCode.DATABASE_CLOSED;
            assertTrue(allowed, () -> "the checkpoint failed: " + e);
        } else {
            request.result();
            model.markDurable(checkpointCsn);
        }
    }

    /** Lets both threads run freely from now on. */
    void releaseThreads() {
        journal().release();
        checkpointer().release();
    }
}
