package org.tarndb.benchmarks.soak;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.tarndb.jdbc.Subscriptions;
import org.tarndb.planner.api.ChangeListener;
import org.tarndb.planner.api.CommittedTransaction;
import org.tarndb.planner.api.RowChange;
import org.tarndb.planner.api.Subscription;

/**
 * A copy of the balances that a change stream maintains. After each transaction, it must equal the balances that the
 * streamed commit counts determine. Any error ends the worker.
 */
final class Replica implements ChangeListener {
    private static final Duration MAX_LAG = Duration.ofMinutes(2);

    private final Bank bank;
    private final long[] commits = new long[Bank.WRITERS];

    /** The streamed balance minus the expected one, for the accounts where they differ. */
    private final Map<Integer, Long> errors = new HashMap<>();

    private final long[] balances;
    private final Subscription subscription;

    Replica(Bank bank, Connection connection) throws SQLException {
        this.bank = bank;
        balances = new long[bank.accounts()];
        subscription = connection.unwrap(Subscriptions.class).subscribe(List.of("writer", "account"), this);
    }

    @Override
    public void onTransaction(CommittedTransaction transaction) {
        for (RowChange change : transaction) {
            if (change.kind() == RowChange.Kind.DEFINITION) {
                continue;
            }
            if (change.table().equals("writer")) {
                if (!change.after().isEmpty()) {
                    advance((int) number(change.after(), "id"), number(change.after(), "commits"));
                }
            } else if (change.kind() == RowChange.Kind.TRUNCATE) {
                for (int account = 0; account < balances.length; account++) {
                    setBalance(account, 0);
                }
            } else if (change.kind() == RowChange.Kind.DELETE) {
                setBalance((int) number(change.before(), "id"), 0);
            } else {
                setBalance((int) number(change.after(), "id"), number(change.after(), "balance"));
            }
        }
        if (!errors.isEmpty()) {
            throw new IllegalStateException("the stream has wrong balances, by account: " + errors);
        }
    }

    private void advance(int writer, long count) {
        while (commits[writer] < count) {
            Payment payment = bank.payment(writer, ++commits[writer]);
            addError(payment.source(), payment.amount());
            addError(payment.target(), -payment.amount());
        }
    }

    private void setBalance(int account, long balance) {
        addError(account, balance - balances[account]);
        balances[account] = balance;
    }

    private void addError(int account, long amount) {
        errors.merge(account, amount, Long::sum);
        errors.remove(account, 0L);
    }

    private static long number(Map<String, ?> row, String column) {
        return ((Number) Objects.requireNonNull(row.get(column))).longValue();
    }

    @Override
    public void onError(Throwable error) {
        Worker.fail(error);
    }

    /** Waits until the stream has delivered all commits so far. */
    Void awaitCurrent() throws InterruptedException {
        if (!subscription.awaitCurrent(MAX_LAG)) {
            throw new IllegalStateException("the stream lags by more than " + MAX_LAG);
        }
        return null;
    }
}
