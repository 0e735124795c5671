package org.tarndb.planner.api;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.EnumDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.txn.stream.StreamEvent;
import org.tarndb.txn.stream.StreamEvent.Relation;
import org.tarndb.txn.stream.StreamTransaction;

/**
 * The encoder of the messages of PostgreSQL's {@code pgoutput} plugin. See "Logical Replication Message Formats" in the
 * PostgreSQL manual. Only committed transactions are sent, so all protocol versions are alike. Not thread-safe.
 */
public final class PgOutput {
    /** A destination of messages. */
    public interface Sink<E extends Exception> {
        /** Starts a message. The position is 0 for one that only describes a table or type. */
        ValueEncoder.Output begin(long position);

        void end() throws E;

        /** Called between messages while a transaction takes long to yield the next one. */
        default void onProgress() throws E {}
    }

    private final List<String> publications = new ArrayList<>();
    private final ZoneId zone;
    private final TextStyle style;
    private final Map<Long, Relation> described = new HashMap<>();
    private final boolean mayBeSubscriber;
    private boolean binary;
    private boolean messages;

    /** Creates an encoder with the plugin's options. Throws INVALID_PARAMETER_VALUE or FEATURE_NOT_SUPPORTED. */
    public PgOutput(Map<String, String> options, ZoneId zone, TextStyle style) {
        this.zone = zone;
        this.style = style;
        options.forEach((name, value) -> {
            switch (name) {
                case "proto_version" -> require(value.matches("[1-4]"), "proto_version must be between 1 and 4");
                case "publication_names" -> {
                    Matcher item = Pattern.compile("\\G\\s*(?:\"((?:[^\"\\x00]|\"\")+)\"|([^\\s\",\\x00]+))\\s*(,|$)")
                            .matcher(value);
                    for (int end = 0; end < value.length(); end = item.end()) {
                        require(item.find(), "invalid publication_names syntax");
                        publications.add(
                                item.group(1) != null
                                        ? item.group(1).replace("\"\"", "\"")
                                        : item.group(2).toLowerCase(Locale.ROOT));
                    }
                }
                case "binary" -> binary = isOn(name, value);
                case "messages" -> messages = isOn(name, value);
                case "two_phase" -> SlotSession.requireSupported("pgoutput", isOn(name, value));
                case "streaming", "origin" -> {}
                default -> require(false, "unrecognized pgoutput option: " + name);
            }
        });
        require(options.containsKey("proto_version"), "option \"proto_version\" missing");
        require(!publications.isEmpty(), "option \"publication_names\" missing");
        this.mayBeSubscriber = !"1".equals(options.get("proto_version"));
    }

    /** Parses a Boolean option, for which an empty value means true. */
    public static boolean isOn(String name, String value) {
        try {
            return value.isEmpty() || (Boolean) SqlType.BOOLEAN.parse(value, ZoneOffset.UTC);
        } catch (TarnException e) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE, "parameter \"" + name + "\" requires a Boolean value", e);
        }
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, message);
        }
    }

    public List<String> publications() {
        return publications;
    }

    /** Returns the 32-bit number that stands for a transaction. PostgreSQL reserves those below 3. */
    public static int xidOf(StreamTransaction transaction) {
        return (int) (3 + transaction.csn() % (Integer.MAX_VALUE - 3));
    }

    /**
     * Returns whether the client may be a PostgreSQL subscriber, which asks for a newer protocol than the first. It
     * acknowledges the transactions that it ignores without storing their position.
     */
    public boolean mayBeSubscriber() {
        return mayBeSubscriber;
    }

    /** Returns whether an event becomes a message that is more than a description. */
    public boolean isChange(StreamEvent event) {
        return event.relation() != null
                ? event.kind() != StreamEvent.Kind.DEFINITION
                : messages && event.kind() != StreamEvent.Kind.PROGRESS;
    }

    /**
     * Writes the messages of a transaction, or none if the publications exclude all of its changes. Returns whether
     * one of them {@linkplain #isChange is a change}.
     */
    public <E extends Exception> boolean write(StreamTransaction transaction, Sink<E> sink) throws E {
        long micros = transaction.commitMicros() - ValueEncoder.EPOCH_MICROS;
        boolean begun = false;
        boolean hasChange = false;
        Map<ObjectName, Relation> truncated = new LinkedHashMap<>();
        long truncation = 0;
        for (StreamEvent event; (event = transaction.next()) != null; ) {
            if (event.kind() == StreamEvent.Kind.PROGRESS) {
                sink.onProgress();
                continue;
            }
            hasChange |= isChange(event);
            Relation relation = event.relation();
            long position = event.kind() == StreamEvent.Kind.NONTRANSACTIONAL_MESSAGE
                    ? transaction.end()
                    : transaction.position();
            if (relation == null && !messages) {
                continue;
            }
            if (!begun && event.kind() != StreamEvent.Kind.NONTRANSACTIONAL_MESSAGE) {
                sink.begin(transaction.begin())
                        .int8('B')
                        .int64(transaction.end() - 1)
                        .int64(micros)
                        .int32(xidOf(transaction));
                sink.end();
                begun = true;
            }
            if (event.kind() != StreamEvent.Kind.TRUNCATE && event.kind() != StreamEvent.Kind.DEFINITION) {
                truncate(truncated, truncation, sink);
            }
            if (relation != null) {
                describe(relation, sink);
            }
            if (relation == null) {
                byte[] content = event.content();
                sink.begin(position)
                        .int8('M')
                        .int8(begun ? 1 : 0)
                        .int64(position)
                        .text(event.prefix())
                        .int8(0)
                        .int32(content.length)
                        .bytes(content);
                sink.end();
            } else if (event.kind() == StreamEvent.Kind.TRUNCATE) {
                truncated.put(relation.name(), relation);
                truncation = position;
            } else if (event.kind() != StreamEvent.Kind.DEFINITION) {
                writeRow(event, relation, sink.begin(position));
                sink.end();
            }
        }
        if (begun) {
            truncate(truncated, truncation, sink);
            sink.begin(transaction.end())
                    .int8('C')
                    .int8(0)
                    .int64(transaction.end() - 1)
                    .int64(transaction.end())
                    .int64(micros);
            sink.end();
        }
        return hasChange;
    }

    /** Truncates tables in one message, because foreign keys may connect them. It may name each only once. */
    private static <E extends Exception> void truncate(Map<ObjectName, Relation> tables, long position, Sink<E> sink)
            throws E {
        if (!tables.isEmpty()) {
            ValueEncoder.Output out =
                    sink.begin(position).int8('T').int32(tables.size()).int8(0);
            tables.values().forEach(table -> out.int32(oidOf(table)));
            sink.end();
            tables.clear();
        }
    }

    private static int oidOf(Relation table) {
        return (int) TypeOids.ofObject(table.id());
    }

    @SuppressWarnings("ReferenceEquality") // Most rows have the same instance.
    private <E extends Exception> void describe(Relation table, Sink<E> sink) throws E {
        Relation known = described.put(table.id(), table);
        if (known == table || table.equals(known)) {
            return;
        }
        for (ColumnDef column : table.columns()) {
            if (column.domain() == null && column.type().kind() == TypeKind.ENUM) {
                EnumDef type = column.type().enumDef();
                sink.begin(0)
                        .int8('Y')
                        .int32((int) column.typeOid())
                        .text(type.schema())
                        .int8(0)
                        .text(type.name())
                        .int8(0);
                sink.end();
            }
        }
        ValueEncoder.Output out = sink.begin(0).int8('R').int32(oidOf(table));
        out.text(table.name().schema()).int8(0).text(table.name().name()).int8(0);
        out.int8(table.fullIdentity() ? 'f' : 'd').int16(table.columns().size());
        for (int i = 0; i < table.columns().size(); i++) {
            ColumnDef column = table.columns().get(i);
            out.int8(table.fullIdentity() || table.key().contains(i) ? 1 : 0)
                    .text(column.name())
                    .int8(0);
            out.int32((int) column.typeOid()).int32(column.domain() == null ? TypeOids.modifier(column.type()) : -1);
        }
        sink.end();
    }

    private void writeRow(StreamEvent event, Relation table, ValueEncoder.Output out) {
        @Nullable Object[] before = event.before();
        @Nullable Object[] after = event.after();
        out.int8(before == null ? 'I' : after == null ? 'D' : 'U').int32(oidOf(table));
        if (before != null && (after == null || table.fullIdentity() || changesKey(table, before, after))) {
            writeTuple(out.int8(table.fullIdentity() ? 'O' : 'K'), table, before, !table.fullIdentity());
        }
        if (after != null) {
            writeTuple(out.int8('N'), table, after, false);
        }
    }

    private static boolean changesKey(Relation table, @Nullable Object[] before, @Nullable Object[] after) {
        for (int column : table.key()) {
            if (!Objects.deepEquals(before[column], after[column])) {
                return true;
            }
        }
        return false;
    }

    private void writeTuple(ValueEncoder.Output out, Relation table, @Nullable Object[] values, boolean onlyKey) {
        out.int16(values.length);
        for (int i = 0; i < values.length; i++) {
            if (values[i] == null || (onlyKey && !table.key().contains(i))) {
                out.int8('n');
            } else if (values[i] == StreamEvent.UNCHANGED) {
                out.int8('u');
            } else {
                ColumnDef column = table.columns().get(i);
                ValueEncoder.write(
                        out.int8(binary ? 'b' : 't'), column.type(), column.domain(), values[i], binary, zone, style);
            }
        }
    }
}
