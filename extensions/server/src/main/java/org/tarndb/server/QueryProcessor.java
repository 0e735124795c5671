package org.tarndb.server;

import static org.tarndb.server.protocol.MessageReader.violation;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.ZoneId;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.CopyFormat;
import org.tarndb.planner.api.NamedStatement;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Portal;
import org.tarndb.planner.api.RemoteSession;
import org.tarndb.planner.api.RemoteSession.State;
import org.tarndb.planner.api.RemoteSession.StatementText;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.Session;
import org.tarndb.planner.api.ValueEncoder;
import org.tarndb.server.protocol.MessageReader;
import org.tarndb.server.protocol.MessageWriter;
import org.tarndb.server.protocol.ValueReader;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/** The message loop of an authenticated connection, with the simple and the extended query protocol. */
final class QueryProcessor {
    static final String MESSAGE_TYPES = "BESDPQCHXFdcf";

    private static final int UNKNOWN_OID = TypeOids.of(SqlType.UNKNOWN);
    private static final IntPredicate ALL_TEXT = column -> false;

    private final RemoteSession remote;
    private final Session session;
    private final MessageReader in;
    private final MessageWriter out;
    private final RequestQueue.Permit permit;
    private final Notices notices;
    private final FastPath fastPath;
    private final @Nullable ReplicationCommands replication;
    private final NotificationSender notifications;
    private boolean skipUntilSync;

    /** The size of the largest message in the current transaction, whose values the commit may copy again. */
    private int largestMessageBytes;

    /** The name of the portal whose Describe message is answered during the next Execute, or null. */
    private @Nullable String undescribed;

    /** The text that error positions refer to, and the start of the current statement in it. */
    private String query = "";

    private int statementOffset;
    private volatile long idleTimeoutNanos;
    private volatile boolean idleInTransaction;

    QueryProcessor(
            RemoteSession remote,
            Transport transport,
            RequestQueue.Permit permit,
            Notices notices,
            Executor threads,
            @Nullable ReplicationCommands replication) {
        this.replication = replication;
        this.notifications = new NotificationSender(remote.session().notifications(), transport, threads);
        this.remote = remote;
        this.session = remote.session();
        this.in = transport.in();
        this.out = transport.out();
        this.permit = permit;
        this.notices = notices;
        this.fastPath = new FastPath(remote, in, out);
    }

    /** Processes messages until the client sends Terminate. Any exception from this method ends the connection. */
    void run() throws IOException {
        try {
            processMessages();
        } finally {
            notifications.close();
            if (replication != null) {
                replication.withdrawSnapshot();
            }
        }
    }

    private void processMessages() throws IOException {
        ready();
        for (char type; (type = replication == null ? in.next(MESSAGE_TYPES) : replication.nextMessage()) != 'X'; ) {
            notifications.pause();
            if (idleTimeoutNanos != 0) {
                idleTimeoutNanos = 0;
            }
            if (skipUntilSync && type != 'S') {
                continue;
            }
            boolean endsQuery = type == 'S' || type == 'Q' || type == 'F';
            try {
                process(type);
            } catch (RuntimeException | OutOfMemoryError | StackOverflowError e) {
                fail(toError(e));
                skipUntilSync = true;
                if (!endsQuery) {
                    out.flush();
                }
            }
            if (endsQuery) {
                ready();
            }
        }
    }

    private void process(char type) throws IOException {
        query = "";
        statementOffset = 0;
        try {
            if (type != 'd' && in.pendingBodyBytes() > 0) {
                receiveLargeMessage();
            }
        } catch (TarnException e) {
            if (type != 'B') { // The message may have been meant to replace the unnamed statement.
                remote.closeStatement("");
            }
            throw e;
        }
        switch (type) {
            case 'Q' -> simpleQuery();
            case 'P' -> parse();
            case 'B' -> bind();
            case 'D' -> describe();
            case 'E' -> execute();
            case 'C' -> close();
            case 'H' -> out.flush();
            case 'S' -> {
                in.requireEnd();
                remote.sync();
            }
            case 'F' -> fastPath.call(this::readFormats);
            default -> {
                // The client is still sending the data of a COPY that has failed.
            }
        }
    }

    private void receiveLargeMessage() throws IOException {
        int bytes = in.pendingBodyBytes();
        largestMessageBytes = Math.max(largestMessageBytes, bytes);
        permit.acquire(bytes, remote::beginMemoryWait);
        in.receiveBody();
        if (!permit.isHeld()) { // A slow client loses its permit.
            permit.acquire(bytes, remote::beginMemoryWait);
        }
    }

    static TarnException toError(Throwable failure) {
        if (failure instanceof TarnException error) {
            return error;
        }
        if (failure instanceof OutOfMemoryError) {
            return new TarnException(ErrorCode.OUT_OF_MEMORY, "out of memory");
        }
        if (failure instanceof StackOverflowError) {
            return new TarnException(ErrorCode.STATEMENT_TOO_COMPLEX, "stack depth limit exceeded");
        }
        Listener.LOG.log(Level.ERROR, "unexpected failure in a connection", failure);
        return TarnException.internal(failure.toString());
    }

    private void fail(TarnException error) throws IOException {
        boolean fatal = (in.isBroken() && (replication == null || !replication.isReading())) || !session.isOpen();
        // The reason for a termination must not hide that a commit may have succeeded.
        if (fatal && !error.code().sqlState().equals(ErrorCode.OUTCOME_UNKNOWN.sqlState())) {
            throw error;
        }
        remote.abort(error);
        out.error("ERROR", error, position(error.position()));
    }

    /** Converts a position in the current statement to a 1-based character number in the query, or 0. */
    private int position(TarnException.@Nullable Position position) {
        if (position == null || query.isEmpty()) {
            return 0;
        }
        int lineStart = statementOffset;
        for (int line = 1; line < position.line(); line++) {
            lineStart = query.indexOf('\n', lineStart) + 1;
        }
        return query.codePointCount(0, lineStart) + position.column();
    }

    private void ready() throws IOException {
        skipUntilSync = false;
        query = "";
        notices.endQuery(remote.settingsVersion());
        State state = remote.state();
        permit.release();
        if (state == State.IDLE) {
            largestMessageBytes = 0;
            notifications.writeBacklog();
        }
        out.begin('Z')
                .int8(
                        switch (state) {
                            case IDLE -> 'I';
                            case IN_TRANSACTION -> 'T';
                            case FAILED -> 'E';
                        })
                .end();
        out.flush();
        if (state == State.IDLE) {
            notifications.resume();
        }
        if (remote.idleTimeoutNanos() != 0) {
            idleInTransaction = state != State.IDLE;
            idleTimeoutNanos = remote.idleTimeoutNanos();
        }
    }

    /** Terminates the connection if it has waited too long for a query. Thread-safe. */
    void checkIdle(long idleNanos, Consumer<TarnException> terminate) {
        long limitNanos = idleTimeoutNanos;
        if (limitNanos != 0 && idleNanos > limitNanos) {
            terminate.accept(
                    idleInTransaction
                            ? new TarnException(
                                    ErrorCode.IDLE_IN_TRANSACTION_TIMEOUT,
                                    "terminating connection due to idle-in-transaction timeout")
                            : new TarnException(
                                    ErrorCode.IDLE_SESSION_TIMEOUT,
                                    "terminating connection due to idle-session timeout"));
        }
    }

    private void simpleQuery() throws IOException {
        query = in.string();
        in.requireEnd();
        if (replication != null && replication.tryRun(query)) {
            return;
        }
        String tag = "";
        List<StatementText> texts = remote.split(query);
        // Check the syntax first, because a later syntax error cannot undo a COMMIT.
        if (texts.size() > 1
                && texts.subList(0, texts.size() - 1).stream()
                        .anyMatch(text -> Stream.of("COMMIT", "END")
                                .anyMatch(verb -> text.sql().regionMatches(true, 0, verb, 0, verb.length())))) {
            for (StatementText text : texts) {
                statementOffset = text.offset();
                ParseQueue.checkSyntax(remote, text.sql());
            }
        }
        for (Iterator<StatementText> statements = texts.iterator(); statements.hasNext(); ) {
            StatementText text = statements.next();
            statementOffset = text.offset();
            if (statements.hasNext()) {
                remote.beginStatementList();
            }
            tag = runSimple(text.sql(), !statements.hasNext());
            if (statements.hasNext()) {
                out.commandComplete(tag);
            }
        }
        // Commit first, so that the client receives either the last tag or an error, but not both.
        remote.sync();
        out.commandComplete(tag);
    }

    private String runSimple(String sql, boolean last) throws IOException {
        NamedStatement statement = ParseQueue.parse(remote, "", sql, new int[0]);
        remote.closeStatement("");
        if (!statement.parameterTypes().isEmpty()) {
            throw new TarnException(
                    ErrorCode.UNDEFINED_PARAMETER,
                    "there is no parameter $" + statement.parameterTypes().size());
        }
        Portal portal = remote.bind("", statement, new Parameters(0), ALL_TEXT);
        start(portal, last, false);
        if (statement.returnsRows()) {
            describeRows(statement, ALL_TEXT);
        }
        return portal.tag(sendRows(portal, Long.MAX_VALUE));
    }

    private void parse() throws IOException {
        String name = in.string();
        query = in.string();
        int[] oids = new int[in.uint16()];
        for (int i = 0; i < oids.length; i++) {
            int oid = in.int32();
            oids[i] = oid == UNKNOWN_OID ? 0 : oid;
        }
        in.requireEnd();
        ParseQueue.parse(remote, name, query, oids);
        out.begin('1').end();
    }

    private void bind() throws IOException {
        String portalName = in.string();
        NamedStatement statement = remote.statement(in.string());
        List<SqlType> types = statement.parameterTypes();
        IntPredicate binary = readFormats(types.size());
        int count = in.uint16();
        if (count != types.size()) {
            throw violation(
                    "bind message supplies " + count + " parameters, but prepared statement requires " + types.size());
        }
        Parameters values = new Parameters(count);
        for (int i = 0; i < count; i++) {
            ValueReader.readArgument(in, types.get(i), binary.test(i), session.zone(), session.style(), values, i);
        }
        IntPredicate binaryColumns = readFormats(statement.columns().size());
        if (!binaryColumns.equals(ALL_TEXT)) {
            statement.fixResultType();
        }
        in.requireEnd();
        remote.bind(portalName, statement, values, binaryColumns);
        out.begin('2').end();
    }

    /** Reads format codes, and returns whether each value is binary. A single code applies to all values. */
    private IntPredicate readFormats(int valueCount) {
        int count = in.uint16();
        if (count == 0) {
            return ALL_TEXT;
        }
        if (count != 1 && count != valueCount && valueCount > 0) {
            throw violation("bind message has " + count + " formats for " + valueCount + " values");
        }
        boolean[] binary = new boolean[count];
        boolean hasBinary = false;
        for (int i = 0; i < count; i++) {
            int code = in.uint16();
            if (code > 1) {
                throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "unsupported format code: " + code);
            }
            binary[i] = code == 1;
            hasBinary |= binary[i];
        }
        return hasBinary ? index -> binary[count == 1 ? 0 : index] : ALL_TEXT;
    }

    /** Reads the subtype of Describe or Close, and returns whether it denotes a portal rather than a statement. */
    private boolean readIsPortal() {
        int kind = in.int8();
        if (kind != 'P' && kind != 'S') {
            throw in.malformed("invalid message subtype " + kind);
        }
        return kind == 'P';
    }

    private void describe() throws IOException {
        boolean isPortal = readIsPortal();
        String name = in.string();
        in.requireEnd();
        if (isPortal) {
            Portal portal = remote.portal(name);
            if (in.isExecuteNext() && portal.statement().returnsRows()) {
                undescribed = name; // DDL can change the columns until the execution has locked its tables.
            } else {
                describeRows(portal);
            }
            return;
        }
        NamedStatement statement = remote.statement(name);
        out.begin('t').int16(statement.parameterTypes().size());
        for (int i = 0; i < statement.parameterTypes().size(); i++) {
            out.int32(statement.parameterOid(i));
        }
        out.end();
        describeRows(statement, ALL_TEXT);
    }

    private void describeRows(Portal portal) throws IOException {
        describeRows(portal.statement(), portal::isBinary);
    }

    private void describeRows(NamedStatement statement, IntPredicate binary) throws IOException {
        statement.fixResultType();
        List<ResultColumn> columns = statement.columns();
        if (!statement.returnsRows()) {
            out.begin('n').end();
            return;
        }
        out.begin('T').int16(columns.size());
        for (int i = 0; i < columns.size(); i++) {
            ResultColumn column = columns.get(i);
            NamedStatement.Origin origin = statement.origin(column);
            SqlType type = column.type().kind() == TypeKind.UNKNOWN ? SqlType.TEXT : column.type();
            out.string(column.label()).int32(origin.tableOid()).int16(origin.columnNumber());
            int oid = ValueEncoder.typeOid(type, column.domain());
            out.int32(oid).int16(TypeOids.length(type)).int32(oid == TypeOids.of(type) ? TypeOids.modifier(type) : -1);
            out.int16(binary.test(i) ? 1 : 0);
        }
        out.end();
    }

    private void execute() throws IOException {
        String described = undescribed;
        undescribed = null;
        String name = in.string();
        int maxRows = in.int32();
        in.requireEnd();
        if (described != null && !described.equals(name)) {
            describeRows(remote.portal(described));
        }
        Portal portal = remote.portal(name);
        query = portal.statement().sql();
        start(portal, in.isSyncNext(), maxRows > 0);
        if (name.equals(described)) {
            describeRows(portal);
        }
        long limit = maxRows > 0 ? maxRows : Long.MAX_VALUE;
        long count = sendRows(portal, limit);
        if (count == limit) {
            out.begin('s').end();
        } else {
            out.commandComplete(portal.tag(count));
        }
    }

    private void start(Portal portal, boolean last, boolean partial) throws IOException {
        if (largestMessageBytes > 0
                && !permit.isHeld()
                && portal.statement().command().equals("COMMIT")) {
            permit.acquireAtOnce(largestMessageBytes); // The holders of other permits may be waiting for its locks.
            largestMessageBytes = 0;
        }
        CopyFormat format = portal.statement().copyFormat();
        if (format == null) {
            remote.execute(portal, last, partial);
            return;
        }
        // Defer the commit until CopyDone arrives, because the client can send CopyFail even after the last row.
        new CopyTransfer(in, out, format).run(remote, () -> remote.execute(portal, false, false));
    }

    private long sendRows(Portal portal, long limit) throws IOException {
        ZoneId zone = session.zone();
        long count = 0;
        for (Rows row; count < limit && (row = portal.nextRow()) != null; count++) {
            List<ResultColumn> columns = row.columns();
            out.begin('D').int16(columns.size());
            for (int i = 0; i < columns.size(); i++) {
                ResultColumn column = columns.get(i);
                SqlType type = column.type();
                boolean binary = portal.isBinary(i);
                if (!binary && (type.equals(SqlType.INTEGER) || type.equals(SqlType.BIGINT)) && !row.isNull(i)) {
                    out.integerText(row.getLong(i));
                } else {
                    ValueEncoder.write(out, type, column.domain(), row.get(i), binary, zone, session.style());
                }
            }
            out.end();
        }
        return count;
    }

    private void close() throws IOException {
        boolean isPortal = readIsPortal();
        String name = in.string();
        in.requireEnd();
        if (isPortal) {
            remote.closePortal(name);
        } else {
            remote.closeStatement(name);
        }
        out.begin('3').end();
    }
}
