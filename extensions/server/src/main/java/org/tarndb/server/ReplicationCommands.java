package org.tarndb.server;

import java.io.IOException;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PgOutput;
import org.tarndb.planner.api.Portal;
import org.tarndb.planner.api.RemoteSession;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.SlotSession;
import org.tarndb.planner.api.ValueEncoder;
import org.tarndb.server.protocol.MessageWriter;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TextStyle;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.txn.stream.SlotReader;
import org.tarndb.txn.stream.Slots;

/** The commands of a replication connection. See "Streaming Replication Protocol" in the PostgreSQL manual. */
final class ReplicationCommands {
    private static final Pattern COMMAND = Pattern.compile(
            "(?i)\\s*(IDENTIFY_SYSTEM|(CREATE|ALTER|DROP|READ)_REPLICATION_SLOT|START_REPLICATION|BASE_BACKUP|TIMELINE_HISTORY|UPLOAD_MANIFEST)\\b");
    private static final Pattern TOKEN =
            Pattern.compile("\\G\\s*+(\"(?:[^\"]++|\"\")*+\"|'(?:[^']++|'')*+'|[\\w/.$]++|[(),]|;?\\s*+\\z)");

    private final RemoteSession remote;
    private final Transport transport;
    private final MessageWriter out;
    private final Env env;
    private final Executor threads;
    private final Queue<String> tokens = new ArrayDeque<>();

    /** The slot whose snapshot other sessions can import until the next command, or null. */
    private Slots.@Nullable Created exported;

    /** The last stream, until the connection has taken over the message that ended its input. */
    private volatile @Nullable ReplicationStream stream;

    ReplicationCommands(RemoteSession remote, Transport transport, Env env, Executor threads) {
        this.remote = remote;
        this.transport = transport;
        this.out = transport.out();
        this.env = env;
        this.threads = threads;
    }

    static TarnException physicalReplicationError() {
        return new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "physical replication is not supported")
                .withHint("For logical replication, connect with replication=database.");
    }

    /** Returns whether another thread may be reading the client's messages. */
    boolean isReading() {
        return stream != null;
    }

    /** See {@link ReplicationStream#hasTimedOut}. */
    boolean hasTimedOut(long nowNanos) {
        ReplicationStream current = stream;
        return current != null && current.hasTimedOut(nowNanos);
    }

    /** Reads the next message, and returns its type. */
    char nextMessage() throws IOException {
        ReplicationStream ended = stream;
        stream = null;
        return ended == null ? transport.in().next(QueryProcessor.MESSAGE_TYPES) : ended.awaitLastMessage();
    }

    void withdrawSnapshot() {
        if (exported != null) {
            exported.close();
            exported = null;
        }
    }

    /** Runs a query if it is a replication command. Returns false if it is SQL. */
    boolean tryRun(String query) throws IOException {
        withdrawSnapshot();
        if (!COMMAND.matcher(query).lookingAt()) {
            return false;
        }
        if (remote.state() == RemoteSession.State.FAILED) {
            throw new TarnException(
                    ErrorCode.OBJECT_NOT_IN_STATE,
                    "current transaction is aborted, commands ignored until end of transaction block");
        }
        Cancellation cancellation = remote.beginCommand(query);
        tokenize(query);
        String command = word().toUpperCase(Locale.ROOT);
        SlotSession slots = remote.session().slots();
        switch (command) {
            case "IDENTIFY_SYSTEM" -> {
                requireEnd();
                sendRow(
                        List.of("systemid", "timeline", "xlogpos", "dbname"),
                        Integer.toUnsignedString(remote.session().databaseName().hashCode()),
                        "1",
                        SystemType.formatLsn(slots.authorize().position()),
                        runSql("SELECT current_database()"));
            }
            case "CREATE_REPLICATION_SLOT" -> create(slots, cancellation);
            case "ALTER_REPLICATION_SLOT" -> {
                String name = word();
                slotOptions();
                slots.open(name, List.of(), 0).close(); // Every slot already survives a failover.
            }
            case "DROP_REPLICATION_SLOT" -> drop(slots, cancellation);
            case "START_REPLICATION" -> start(slots, cancellation);
            default -> throw physicalReplicationError();
        }
        remote.sync();
        out.commandComplete(command);
        return true;
    }

    private void create(SlotSession slots, Cancellation cancellation) throws IOException {
        String name = word();
        boolean temporary = accept("temporary");
        if (accept("physical")) {
            throw physicalReplicationError();
        }
        expect("logical");
        SlotSession.requireSupported(word(), false);
        String snapshot = slotOptions();
        boolean inBlock = remote.state() != RemoteSession.State.IDLE;
        if (snapshot.equals("use") ? !inBlock : snapshot.equals("export") && inBlock) {
            throw new TarnException(
                    ErrorCode.ACTIVE_TRANSACTION,
                    "CREATE_REPLICATION_SLOT ... (SNAPSHOT '" + snapshot + "') must " + (inBlock ? "not " : "")
                            + "be called inside a transaction");
        }
        Slots.Created created = slots.create(name, temporary, cancellation);
        exported = created;
        try {
            if (snapshot.equals("use")) {
                runSql("SET TRANSACTION SNAPSHOT '" + created.snapshotId() + "'");
            }
        } catch (TarnException e) {
            slots.drop(name);
            throw e;
        } finally {
            if (!snapshot.equals("export")) {
                withdrawSnapshot();
            }
        }
        sendRow(
                List.of("slot_name", "consistent_point", "snapshot_name", "output_plugin"),
                name,
                SystemType.formatLsn(created.position()),
                exported == null ? null : created.snapshotId(),
                "pgoutput");
    }

    /** Reads the options of a slot in either syntax, and returns what to do with its snapshot. */
    private String slotOptions() {
        Map<String, String> options = new HashMap<>();
        while (!tokens.isEmpty() && !tokens.element().equals("(")) {
            String word = word();
            switch (word) {
                case "export_snapshot" -> options.put("snapshot", "export");
                case "noexport_snapshot" -> options.put("snapshot", "nothing");
                case "use_snapshot" -> options.put("snapshot", "use");
                default -> options.put(word, "");
            }
        }
        options.putAll(options());
        SlotSession.requireSupported("pgoutput", PgOutput.isOn("two_phase", options.getOrDefault("two_phase", "off")));
        String snapshot = options.getOrDefault("snapshot", "export");
        if (!Set.of("snapshot", "two_phase", "failover").containsAll(options.keySet())
                || !snapshot.matches("export|use|nothing")) {
            throw syntaxError();
        }
        return snapshot;
    }

    private void drop(SlotSession slots, Cancellation cancellation) {
        String name = word();
        boolean waits = accept("wait");
        requireEnd();
        if (waits) {
            slots.authorize().awaitRelease(name, cancellation);
        }
        slots.drop(name);
    }

    private void start(SlotSession slots, Cancellation cancellation) throws IOException {
        String name = accept("slot") ? word() : null;
        if (name == null || !accept("logical")) {
            throw physicalReplicationError();
        }
        long position = SystemType.parseLsn((String) SystemType.LSN.parse(word(), ZoneOffset.UTC));
        PgOutput encoder = new PgOutput(
                options(), remote.session().zone(), remote.session().style());
        try (SlotReader reader = slots.open(name, encoder.publications(), position)) {
            ReplicationStream started = new ReplicationStream(
                    transport, env, reader, encoder, position, cancellation, remote.senderTimeoutNanos());
            threads.execute(started::receive);
            stream = started;
            started.send();
        }
        out.begin('c').end();
        out.commandComplete("COPY 0");
    }

    /** Runs a statement in the session, and returns its first value or null. */
    private @Nullable String runSql(String sql) {
        Portal portal = remote.bind("", remote.parse("", sql, new int[0]), new Parameters(0), column -> false);
        remote.execute(portal, true, false);
        Rows row = portal.nextRow();
        String value = row == null ? null : String.valueOf(row.get(0));
        remote.closePortal("");
        remote.sync();
        return value;
    }

    private void sendRow(List<String> columns, @Nullable String... values) throws IOException {
        out.begin('T').int16(columns.size());
        for (String column : columns) {
            SqlType type = column.equals("timeline") ? SqlType.BIGINT : SqlType.TEXT;
            out.string(column)
                    .int32(0)
                    .int16(0)
                    .int32(TypeOids.of(type))
                    .int16(TypeOids.length(type))
                    .int32(-1)
                    .int16(0);
        }
        out.end();
        out.begin('D').int16(values.length);
        for (String value : values) {
            ValueEncoder.write(out, SqlType.TEXT, null, value, false, ZoneOffset.UTC, TextStyle.DEFAULT);
        }
        out.end();
    }

    private void tokenize(String query) {
        tokens.clear();
        for (Matcher token = TOKEN.matcher(query); token.find(); ) {
            if (token.group(1).isEmpty() || token.group(1).startsWith(";")) {
                return;
            }
            tokens.add(token.group(1));
        }
        throw syntaxError();
    }

    /** Reads the optional list that ends a command. An option without a value has an empty one. */
    private Map<String, String> options() {
        Map<String, String> options = new HashMap<>();
        if (accept("(")) {
            do {
                options.put(word(), ",".equals(tokens.peek()) || ")".equals(tokens.peek()) ? "" : word());
            } while (accept(","));
            expect(")");
        }
        requireEnd();
        return options;
    }

    /** Reads a token, and removes its quotes or else converts it to lower case. */
    private String word() {
        String token = tokens.poll();
        if (token == null) {
            throw syntaxError();
        }
        String quote = token.substring(0, 1);
        return quote.equals("\"") || quote.equals("'")
                ? token.substring(1, token.length() - 1).replace(quote + quote, quote)
                : token.toLowerCase(Locale.ROOT);
    }

    private boolean accept(String word) {
        return word.equalsIgnoreCase(tokens.peek()) && tokens.poll() != null;
    }

    private void expect(String word) {
        if (!accept(word)) {
            throw syntaxError();
        }
    }

    private void requireEnd() {
        if (!tokens.isEmpty()) {
            throw syntaxError();
        }
    }

    private static TarnException syntaxError() {
        return new TarnException(ErrorCode.SYNTAX_ERROR, "syntax error in replication command");
    }
}
