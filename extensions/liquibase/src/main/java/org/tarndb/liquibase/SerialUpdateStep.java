package org.tarndb.liquibase;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import liquibase.GlobalConfiguration;
import liquibase.changelog.DatabaseChangeLog;
import liquibase.command.CommandOverride;
import liquibase.command.CommandResultsBuilder;
import liquibase.command.CommandScope;
import liquibase.command.core.helpers.DatabaseChangelogCommandStep;
import liquibase.command.core.helpers.LockServiceCommandStep;
import liquibase.database.Database;
import liquibase.exception.LockException;

/**
 * A replacement for the step that creates the history table, which runs this JVM's updates of Tarn databases one at a time.
 *
 * <p>Concurrent starts on an embedded database share a JVM. The change log lock alone does not protect them, because
 * Liquibase creates its history table before locking, and records the lock in a field that all threads share.
 */
@CommandOverride(override = DatabaseChangelogCommandStep.class)
public final class SerialUpdateStep extends DatabaseChangelogCommandStep {
    private static final ReentrantLock LOCK = new ReentrantLock();

    @Override
    public void run(CommandResultsBuilder results) throws Exception {
        long waitMinutes = GlobalConfiguration.CHANGELOGLOCK_WAIT_TIME.getCurrentValue();
        if (applies(results.getCommandScope()) && !LOCK.tryLock(waitMinutes, TimeUnit.MINUTES)) {
            throw new LockException("Timed out waiting for another update: " + LOCK);
        }
        try {
            super.run(results);
            if (results.getCommandScope().getDependency(Database.class) instanceof TarnDatabase) {
                DbmsFilters.check((DatabaseChangeLog) results.getCommandScope().getDependency(DatabaseChangeLog.class));
            }
        } catch (Exception e) {
            // Liquibase cleans up only the steps that succeeded.
            cleanUp(results);
            throw e;
        }
    }

    @Override
    public void cleanUp(CommandResultsBuilder results) {
        super.cleanUp(results);
        if (applies(results.getCommandScope())) {
            LOCK.unlock();
        }
    }

    /** Excludes commands that take the change log lock earlier, because they would take the two locks in reverse order. */
    private static boolean applies(CommandScope command) {
        return command.getDependency(Database.class) instanceof TarnDatabase
                && command.getCommand().getPipeline().stream().noneMatch(LockServiceCommandStep.class::isInstance);
    }
}
