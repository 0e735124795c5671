package org.tarndb.planner.function;

import org.tarndb.storage.catalog.Volatility;

/** A function or operator that an expression can call. Built-in ones are compared by identity. */
public sealed interface Function permits Intrinsic, FunctionDefinition {
    /** The conditions under which a function returns NULL. */
    enum NullPolicy {
        /** Returns NULL if and only if an argument is NULL. */
        STRICT,
        /** Returns NULL if an argument is NULL, and possibly in other cases. */
        STRICT_NULLABLE,
        /** Never returns NULL, even for NULL arguments. */
        NEVER_NULL,
        /** May return NULL for any arguments. The implementation handles NULL arguments itself. */
        NULLABLE;

        /** Returns whether a NULL argument implies a NULL result. */
        public boolean isStrict() {
            return this == STRICT || this == STRICT_NULLABLE;
        }
    }

    /** The state that a function reads besides its arguments. Each constant includes the earlier ones. */
    enum Input {
        TIME_ZONE,
        /** The start time of the transaction. */
        CLOCK,
        /** Random numbers, the actual time and sequences, which a job reads once for each row, on the leader. */
        LEADER,
        /** Anything else, which a background job cannot reproduce. */
        SESSION
    }

    /** Returns the function name or operator symbol. */
    String sqlName();

    NullPolicy nullPolicy();

    Volatility volatility();

    /** Returns an upper bound for the state that the function reads. */
    default Input input() {
        return volatility() == Volatility.IMMUTABLE ? Input.TIME_ZONE : Input.SESSION;
    }

    /**
     * Returns whether the result depends at most on the arguments, and on the settings, user and timestamps of the
     * statement. A stage can reproduce such a result later, whatever other sessions have committed.
     */
    default boolean isReproducible() {
        return volatility() == Volatility.IMMUTABLE
                || input().compareTo(Input.CLOCK) <= 0
                || switch (sqlName()) {
                    case "current_setting",
                            "current_database",
                            "statement_timestamp",
                            "current_user",
                            "session_user",
                            "pg_typeof",
                            "num_nonnulls" -> true;
                    default -> false;
                };
    }

    /** Returns whether the result depends on the start time of the transaction or statement, or on the actual time. */
    default boolean readsTime() {
        return input() == Input.CLOCK
                || switch (sqlName()) {
                    case "statement_timestamp", "clock_timestamp", "timeofday", "uuidv7" -> true;
                    default -> false;
                };
    }

    /** Returns whether repeating a call would at most leave a gap in a sequence. */
    default boolean onlyDrawsValues() {
        return sqlName().equals("nextval") || sqlName().equals("$next_identity");
    }

    /** Returns whether a call may change something that a rollback does not restore, other than the random seed. */
    default boolean hasSideEffects() {
        return volatility() == Volatility.VOLATILE
                && !isRandom()
                && switch (sqlName()) {
                    case "clock_timestamp",
                            "timeofday",
                            "uuidv7",
                            "pg_sleep",
                            "pg_sleep_for",
                            "pg_is_in_recovery",
                            "pg_is_wal_replay_paused",
                            "tarn_conflict",
"tarn_transaction_status" -> false;
                    default -> true;
                };
    }

    /** Returns whether every call raises an error, so that its arguments cannot affect the result of a statement. */
    default boolean alwaysFails() {
        return volatility() == Volatility.VOLATILE && sqlName().equals("tarn_conflict");
    }

    /** Returns whether a call needs a transaction, which must last until the query has computed all its rows. */
    default boolean needsTransaction() {
        return sqlName().equals("pg_current_xact_id") || sqlName().equals("txid_current");
    }

    /** Returns whether the function draws random values, whose order matters only after {@code setseed}. */
    default boolean isRandom() {
        return volatility() == Volatility.VOLATILE
                && switch (sqlName()) {
                    case "random", "rand", "random_normal", "gen_random_uuid", "uuidv4", "random_uuid" -> true;
                    default -> false;
                };
    }
}
