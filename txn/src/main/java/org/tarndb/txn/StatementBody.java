package org.tarndb.txn;

/** The work of one statement. It may be restarted, so all side effects must go through the {@link StatementScope}. */
@FunctionalInterface
public interface StatementBody<R> {
    R run(StatementScope statement);
}
