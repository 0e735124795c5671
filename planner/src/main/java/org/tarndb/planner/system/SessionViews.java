package org.tarndb.planner.system;

import static org.tarndb.planner.system.ViewBuilder.optional;
import static org.tarndb.planner.system.ViewBuilder.view;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.catalog.PgType;
import org.tarndb.planner.function.SessionServices.Cursor;
import org.tarndb.planner.function.SessionServices.Prepared;
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.txn.LockStatus;
import org.tarndb.txn.SessionLocks;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockOwner;

/** The views of {@code pg_catalog} that show the locks, prepared statements and cursors of sessions. */
final class SessionViews {
    /**
     * A row of {@code pg_locks}.
     *
     * @param target the OID of a relation, a transaction ID, or the three numbers of an advisory key
     */
    private record Lock(
            String type,
            long database,
            List<Long> target,
            long holder,
            @Nullable Long pid,
            String mode,
            boolean granted,
            @Nullable Instant waitStart) {
        @Nullable
        Long target(String ofType, int index) {
            return type.equals(ofType) ? target.get(index) : null;
        }
    }

    private SessionViews() {}

    static List<ViewBuilder<?>> all() {
        return List.of(
                view(
                                "pg_locks",
                                scan -> scan.services().lockStatuses().entrySet().stream()
                                        .flatMap(database -> database.getValue().stream()
                                                .map(lock -> describe(database.getKey(), lock)))
                                        .distinct())
                        .column("locktype", Lock::type)
                        .column("database", lock -> lock.type.equals("transactionid") ? null : lock.database)
                        .column("relation", lock -> lock.target("relation", 0))
                        .column("transactionid", optional(lock -> lock.target("transactionid", 0), Object::toString))
                        .column("classid", lock -> lock.target("advisory", 0))
                        .column("objid", lock -> lock.target("advisory", 1))
                        .column("objsubid", lock -> lock.target("advisory", 2))
                        .column(
                                "virtualtransaction",
                                lock -> (lock.pid == null ? "-1/" + lock.holder : lock.holder + "/0"))
                        .column("pid", Lock::pid)
                        .column("mode", Lock::mode)
                        .column("granted", Lock::granted)
                        .column("waitstart", Lock::waitStart),
                view("pg_prepared_statements", scan -> scan.services().preparedStatements().stream())
                        .column("name", Prepared::name)
                        .column("statement", Prepared::sql)
                        .column("prepare_time", Prepared::created)
                        .column("parameter_types", (statement, scan) -> types(statement.parameterOids(), scan))
                        .column("result_types", (statement, scan) -> types(statement.resultOids(), scan))
                        .column("from_sql", Prepared::fromSql)
                        .column("generic_plans", Prepared::genericPlans)
                        .column("custom_plans", Prepared::customPlans),
                view("pg_cursors", scan -> scan.services().cursors().stream())
                        .column("name", Cursor::name)
                        .column("statement", Cursor::sql)
                        .column("is_holdable", Cursor::holdable)
                        .column("is_binary", Cursor::binary)
                        .column("is_scrollable", Cursor::scrollable)
                        .column("creation_time", Cursor::created),
                ActivityView.encryption(),
                ActivityView.gssapi());
    }

    private static @Nullable List<NamedOid> types(@Nullable List<Long> oids, ViewBuilder.Scan scan) {
        return oids == null
                ? null
                : oids.stream()
                        .map(oid -> {
                            PgType type = scan.objects().type(oid);
                            return new NamedOid(
                                    oid,
                                    type == null ? oid.toString() : scan.names().printType(type, null));
                        })
                        .toList();
    }

    /** Returns PostgreSQL's kind of lock. It waits for a row, key or name by locking the transaction that holds it. */
    static String lockType(LockStatus lock) {
        return switch (lock.kind()) {
            case TABLE -> "relation";
            case ADVISORY -> "advisory";
            case ROW, UNIQUE_KEY, NAME -> "transactionid";
        };
    }

    private static Lock describe(long database, LockStatus lock) {
        String type = lockType(lock);
        LockMode mode = lock.mode();
        List<Long> target = List.of(TypeOids.ofObject(lock.key().objectId()));
        if (type.equals("advisory")) {
            List<Long> keys = Stream.of(new String(lock.key().key(), StandardCharsets.UTF_8)
                            .replaceAll("[() ]", "")
                            .split(",", -1))
                    .map(Long::valueOf)
                    .toList();
            target = List.of(
                    lowBits(keys.size() == 1 ? keys.get(0) >> Integer.SIZE : keys.get(0)),
                    lowBits(keys.get(keys.size() - 1)),
                    (long) keys.size());
        } else if (type.equals("transactionid")) {
            LockOwner holder =
                    lock.waitsFor().isEmpty() ? lock.owner() : lock.waitsFor().get(0);
            target = List.of(lowBits(holder.id()));
            mode = lock.granted() ? LockMode.EXCLUSIVE : LockMode.SHARE;
        }
        String name = switch (mode) {
            case ACCESS_SHARE -> "AccessShare";
            case ROW_SHARE -> "RowShare";
            case ROW_EXCLUSIVE -> "RowExclusive";
            case SHARE_UPDATE_EXCLUSIVE -> "ShareUpdateExclusive";
            case SHARE, ESCALATED_SHARE -> "Share";
            case SHARE_ROW_EXCLUSIVE, ESCALATED_WRITE -> "ShareRowExclusive";
            case ACCESS_EXCLUSIVE -> "AccessExclusive";
            default -> "Exclusive";
        };
        return new Lock(
                type,
                database,
                target,
                lock.owner().group().id(),
                SessionLocks.sessionOf(lock.owner()),
                name + "Lock",
                lock.granted(),
                lock.granted() ? null : lock.owner().waitStart());
    }

    private static long lowBits(long number) {
        return Integer.toUnsignedLong((int) number);
    }
}
