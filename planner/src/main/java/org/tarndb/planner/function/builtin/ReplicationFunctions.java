package org.tarndb.planner.function.builtin;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.PgOutput;
import org.tarndb.planner.api.SlotSession;
import org.tarndb.planner.api.ValueEncoder;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.catalog.PgPublishedTable;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.LogicalPublication;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.txn.stream.SlotReader;
import org.tarndb.txn.stream.Slots;
import org.tarndb.txn.stream.StreamTransaction;

/** The functions for replication slots, positions and publications. */
final class ReplicationFunctions implements FunctionLibrary {
    /** The size of the messages after which a call returns no further transaction. */
    private static final long BATCH_BYTES = 16 << 20;

    @Override
    public void declare(Declarations d) {
        d.setReturning(
                        "pg_create_logical_replication_slot(slot_name name, plugin name, temporary boolean = false, twophase boolean = false, failover boolean = false) -> table(slot_name name, lsn pg_lsn)",
                        "Creates a [slot](change-streams.md#slots).",
                        a -> {
                            SlotSession.requireSupported(a.text(1), a.bool(3));
                            try (Slots.Created slot = slotsToChange(a)
                                    .create(a.text(0), a.bool(2), a.context().cancellation())) {
                                return row(a.text(0), SystemType.formatLsn(slot.position()));
                            }
                        })
                .volatileResult();
        d.scalar("pg_drop_replication_slot(slot_name name) -> void", "Drops a slot that is not in use.", a -> {
                    slotsToChange(a).drop(a.text(0));
                    return "";
                })
                .volatileResult();
        d.setReturning(
                        "pg_replication_slot_advance(slot_name name, upto_lsn pg_lsn) -> table(slot_name name, end_lsn pg_lsn)",
                        "Discards the changes up to a position.",
                        a -> row(
                                a.text(0),
                                SystemType.formatLsn(
                                        slotsToChange(a).advance(a.text(0), SystemType.parseLsn(a.text(1))))))
                .volatileResult();
        String tables = " -> table(pubid oid, relid oid, attrs int2vector, qual pg_node_tree)";
        String changes =
                "_binary_changes(slot_name name, upto_lsn pg_lsn, upto_nchanges integer, text...) -> table(lsn pg_lsn, xid xid, data bytea)";
        d.setReturning(
                        "pg_logical_slot_peek" + changes,
                        "The next `pgoutput` messages, given pairs of option names and values.",
                        a -> read(a, false))
                .acceptsNulls()
                .volatileResult();
        d.setReturning(
                        "pg_logical_slot_get" + changes,
                        "The same messages, which it also acknowledges.",
                        a -> read(a, true))
                .acceptsNulls()
                .volatileResult();
        d.scalar(
                        "pg_logical_emit_message(transactional boolean, prefix text, content T, flush boolean = false) -> pg_lsn for text, bytea",
                        "Adds a message to the streams, and returns the current position.",
                        ReplicationFunctions::emit)
                .volatileResult();
        d.scalar(
                        "pg_current_wal_lsn pg_current_wal_flush_lsn pg_current_wal_insert_lsn() -> pg_lsn",
                        "The end of the last captured transaction.",
                        ReplicationFunctions::position)
                .volatileResult();
        d.scalar(
                        "pg_last_wal_receive_lsn pg_last_wal_replay_lsn() -> pg_lsn",
                        "That position on a follower, and otherwise NULL.",
                        a -> SystemFunctions.services(a).database().isLeader() ? null : position(a))
                .mayReturnNull()
                .volatileResult();
        d.scalar(
                "pg_wal_lsn_diff(pg_lsn, pg_lsn) -> numeric",
                "The distance between two positions, which is not a size.",
                a -> new BigDecimal(Long.toUnsignedString(SystemType.parseLsn(a.text(0))))
                        .subtract(new BigDecimal(Long.toUnsignedString(SystemType.parseLsn(a.text(1))))));
        d.scalar(
                        "pg_relation_is_publishable(regclass) -> boolean",
                        "Whether a publication can include a relation.",
                        a -> PgObjects.isDerivedFromId(((NamedOid) a.value(0)).oid())
                                && LogicalPublication.isPublishable(
                                        catalog(a).object(TypeOids.objectIdOf(((NamedOid) a.value(0)).oid()))))
                .stable();
        d.setReturning(
                        "pg_get_publication_tables(text...)" + tables + "; pg_get_publication_tables(text[])" + tables,
                        "The tables of some publications.",
                        ReplicationFunctions::tables)
                .stable();
    }

    private static SlotSession slots(Arguments a) {
        SessionServices services = SystemFunctions.services(a);
        services.onSideEffect(false);
        return services.slots();
    }

    /** As in PostgreSQL, a read-only transaction may change slots. A read-only connection may not. */
    private static SlotSession slotsToChange(Arguments a) {
        SystemFunctions.services(a).requireWritableConnection("change a replication slot");
        return slots(a);
    }

    private static Catalog catalog(Arguments a) {
        return SystemFunctions.services(a).catalog().catalog();
    }

    private static Iterator<@Nullable Object[]> row(Object... values) {
        return Collections.<@Nullable Object[]>singleton(values).iterator();
    }

    private static String position(Arguments a) {
        return SystemType.formatLsn(
                SystemFunctions.services(a).database().slots().position());
    }

    private static Object emit(Arguments a) {
        byte[] content = a.value(2) instanceof String text ? text.getBytes(StandardCharsets.UTF_8) : a.bytes(2);
        SessionServices services = SystemFunctions.services(a);
        services.requireWritableConnection("emit a message");
        if (a.bool(0)) {
            services.emitMessage(a.text(1), content);
        } else {
            services.onSideEffect(false);
            services.database().slots().emitMessage(a.text(1), content);
        }
        return position(a);
    }

    private static Iterator<@Nullable Object[]> tables(Arguments a) {
        List<String> names = a.type(0).kind() == TypeKind.ARRAY
                ? SqlType.elements(a.value(0)).stream().map(String::valueOf).toList()
                : IntStream.range(0, a.count()).mapToObj(a::text).toList();
        Catalog catalog = catalog(a);
        for (String name : names) {
            if (!catalog.streams().visiblePublications().containsKey(name)) {
                throw new TarnException(ErrorCode.UNDEFINED_OBJECT, "publication \"" + name + "\" does not exist");
            }
        }
        return PgPublishedTable.of(catalog, names)
                .<@Nullable Object[]>map(row -> new @Nullable Object[] {
                    TypeOids.ofObject(row.publication().id()),
                    TypeOids.ofObject(row.table().id()),
                    ArrayShape.startingAt(0, row.columnNumbers().size()).apply(row.columnNumbers()),
                    row.filterTree()
                })
                .iterator();
    }

    private static Iterator<@Nullable Object[]> read(Arguments a, boolean acknowledges) {
        Map<String, String> options = new HashMap<>();
        for (int i = 3; i < a.count(); i += 2) {
            if (i + 1 == a.count() || a.isNull(i) || a.isNull(i + 1)) {
                throw new TarnException(
                        ErrorCode.INVALID_PARAMETER_VALUE, "options must be pairs of a name and a value");
            }
            options.put(a.text(i), a.text(i + 1));
        }
        long end = a.isNull(1) ? -1 : SystemType.parseLsn(a.text(1));
        long maxRows = a.isNull(2) || a.integer(2) == 0 ? Long.MAX_VALUE : a.integer(2);
        PgOutput encoder = new PgOutput(options, a.zone(), a.context().session().style());
        Collector rows = new Collector(a);
        SlotSession slots = acknowledges ? slotsToChange(a) : slots(a);
        try (SlotReader reader = slots.open(a.isNull(0) ? "" : a.text(0), encoder.publications(), 0)) {
            long last = SystemFunctions.services(a).database().slots().position();
            long done = reader.position();
            for (StreamTransaction next;
                    done < last
                            && rows.rows.size() < maxRows
                            && rows.bytes < BATCH_BYTES
                            && (next = reader.next()) != null
                            && Long.compareUnsigned(next.end(), end) <= 0; ) {
                rows.xid = Integer.toUnsignedString(PgOutput.xidOf(next));
                if (encoder.write(next, rows)) {
                    reader.onSent(next);
                }
                done = next.end();
            }
            if (acknowledges) {
                reader.trackChanges(encoder::isChange);
                reader.acknowledge(done);
            }
        }
        return rows.rows.iterator();
    }

    /** The messages of one call. */
    private static final class Collector implements PgOutput.Sink<RuntimeException> {
        private final Arguments arguments;
        private final List<@Nullable Object[]> rows = new ArrayList<>();
        private final ValueEncoder.ArrayOutput out = new ValueEncoder.ArrayOutput();
        private long position;
        private long bytes;
        private String xid = "0";

        Collector(Arguments arguments) {
            this.arguments = arguments;
        }

        @Override
        public ValueEncoder.Output begin(long next) {
            position = next == 0 ? position : next;
            out.reset();
            return out;
        }

        @Override
        public void onProgress() {
            arguments.checkCancelled();
        }

        @Override
        public void end() {
            arguments.checkCancelled();
            bytes += out.size() + 128;
            if (bytes > BATCH_BYTES + Runtime.getRuntime().maxMemory() / 16) {
                throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "transaction is too large for this function")
                        .withHint("Read the slot through a replication connection.");
            }
            rows.add(new @Nullable Object[] {SystemType.formatLsn(position), xid, out.toByteArray()});
        }
    }
}
