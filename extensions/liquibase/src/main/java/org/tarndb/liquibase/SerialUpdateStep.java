package org.tarndb.liquibase;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import liquibase.GlobalConfiguration;
import liquibase.command.AbstractCommandStep;
import liquibase.command.CleanUpCommandStep;
import liquibase.command.CommandDefinition;
import liquibase.command.CommandResultsBuilder;
import liquibase.command.CommandScope;
import liquibase.command.core.helpers.DbUrlConnectionArgumentsCommandStep;
import liquibase.exception.LockException;

/**
 * A step that runs the updates of Tarn databases in this JVM one at a time. It has no dependencies, so it runs first.
 *
 * <p>Concurrent starts on an embedded database share a JVM. The change log lock alone does not protect them, because
 * Liquibase creates its history table before locking, and records the lock in a field that all threads share.
 */
public final class SerialUpdateStep extends AbstractCommandStep implements CleanUpCommandStep {
    private static final ReentrantLock LOCK = new ReentrantLock();

    @Override
    public String[][] defineCommandNames() {
        return new String[0][];
    }

    /** Joins the update commands. Returning their names from {@link #defineCommandNames} would merge their arguments. */
    @Override
    @SuppressWarnings("deprecation")
    public int getOrder(CommandDefinition command) {
        return String.join(" ", command.getName()).matches("update(Count|ToTag)?")
                ? ORDER_DEFAULT
                : ORDER_NOT_APPLICABLE;
    }

    @Override
    public void run(CommandResultsBuilder results) throws InterruptedException, LockException {
        long waitMinutes = GlobalConfiguration.CHANGELOGLOCK_WAIT_TIME.getCurrentValue();
        if (usesTarn(results.getCommandScope()) && !LOCK.tryLock(waitMinutes, TimeUnit.MINUTES)) {
            throw new LockException("Timed out waiting for another update: " + LOCK);
        }
    }

    @Override
    public void cleanUp(CommandResultsBuilder results) {
        if (LOCK.isHeldByCurrentThread() && usesTarn(results.getCommandScope())) {
            LOCK.unlock();
        }
    }

    private static boolean usesTarn(CommandScope command) {
        String url = command.getArgumentValue(DbUrlConnectionArgumentsCommandStep.URL_ARG);
        return command.getArgumentValue(DbUrlConnectionArgumentsCommandStep.DATABASE_ARG) instanceof TarnDatabase
                || (url != null && url.startsWith(TarnDatabase.URL_PREFIX));
    }
}
