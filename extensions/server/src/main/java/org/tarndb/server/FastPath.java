package org.tarndb.server;

import static org.tarndb.server.protocol.MessageReader.violation;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tarndb.planner.api.NamedStatement;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Portal;
import org.tarndb.planner.api.RemoteSession;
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

/** The handler of the FunctionCall message, through which drivers use large objects. It runs each call as a query. */
final class FastPath {
    /** The name of the statement and the portal. No client can send it. */
    private static final String NAME = "\0";

    private static final long FIRST_USER_OID = 16384;

    private static final String LOOKUP = """
            SELECT pg_catalog.format('%I.%I', nspname, proname), proargtypes::pg_catalog.text,
                prokind::pg_catalog.text = 'f' AND NOT proretset
            FROM pg_catalog.pg_proc p JOIN pg_catalog.pg_namespace n ON n.oid = pronamespace WHERE p.oid = $1""";

    @SuppressWarnings("ArrayRecordComponent") // The array is never compared or changed.
    private record Call(String sql, int[] parameterOids) {}

    private final RemoteSession remote;
    private final MessageReader in;
    private final MessageWriter out;

    /** The built-in functions that have been called, by OID. Unlike stored functions, they never change. */
    private final Map<Long, Call> builtIns = new HashMap<>();

    FastPath(RemoteSession remote, MessageReader in, MessageWriter out) {
        this.remote = remote;
        this.in = in;
        this.out = out;
    }

    /**
     * Answers a message.
     *
     * @param formats reads the format codes for a number of values, and returns which are binary
     */
    void call(IntFunction<IntPredicate> formats) throws IOException {
        long oid = Integer.toUnsignedLong(in.int32());
        Call call = builtIns.get(oid);
        if (call == null) {
            call = lookUp(oid);
            if (oid < FIRST_USER_OID) {
                builtIns.put(oid, call);
            }
        }
        int expected = call.parameterOids.length;
        IntPredicate binary = formats.apply(expected);
        int count = in.uint16();
        if (count != expected) {
            throw violation("function call message contains " + count + " arguments but function requires " + expected);
        }
        Session session = remote.session();
        try {
            NamedStatement statement = remote.parse(NAME, call.sql, call.parameterOids);
            Parameters values = new Parameters(count);
            for (int i = 0; i < count; i++) {
                SqlType type = statement.parameterTypes().get(i);
                ValueReader.readArgument(in, type, binary.test(i), session.zone(), session.style(), values, i);
            }
            int format = in.uint16();
            in.requireEnd();
            if (format > 1) {
                throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "unsupported format code: " + format);
            }
            Rows row = Objects.requireNonNull(start(statement, values).nextRow());
            ResultColumn column = row.columns().get(0);
            Object result = row.get(0);
            remote.sync();
            out.begin('V');
            ValueEncoder.write(
                    out, column.type(), column.domain(), result, format == 1, session.zone(), session.style());
            out.end();
        } finally {
            close();
        }
    }

    private Call lookUp(long oid) {
        Parameters key = new Parameters(1);
        key.set(0, SqlType.OID, oid);
        try {
            Rows row = start(remote.parse(NAME, LOOKUP, new int[0]), key).nextRow();
            if (row == null) {
                throw new TarnException(ErrorCode.UNDEFINED_FUNCTION, "function with OID " + oid + " does not exist");
            }
            if (!row.getBoolean(2)) {
                throw new TarnException(
                        ErrorCode.FEATURE_NOT_SUPPORTED,
                        "cannot call function " + row.getObject(0) + " via fastpath interface");
            }
            int[] types = Stream.of(((String) row.getObject(1)).split(" ", -1))
                    .filter(type -> !type.isEmpty())
                    .mapToInt(Integer::parseUnsignedInt)
                    .toArray();
            return new Call(
                    IntStream.rangeClosed(1, types.length)
                            .mapToObj(number -> "$" + number)
                            .collect(Collectors.joining(", ", "SELECT " + row.getObject(0) + "(", ")")),
                    types);
        } finally {
            close();
        }
    }

    private Portal start(NamedStatement statement, Parameters values) {
        Portal portal = remote.bind(NAME, statement, values, column -> false);
        remote.execute(portal, false, false);
        return portal;
    }

    private void close() {
        remote.closePortal(NAME);
        remote.closeStatement(NAME);
    }
}
