package org.tarndb.storage.type;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.Supplier;
import org.tarndb.storage.type.TsQuery.Kind;

/**
 * The TSQUERY type. The key encoding defines PostgreSQL's order, which compares sizes and then checksums of lexemes,
 * and ignores weights and prefixes.
 */
public final class TsQueryType extends SqlType {
    private static final int CRC_POLYNOMIAL = 0xEDB88320;

    TsQueryType() {
        super(TypeKind.TSQUERY);
    }

    @Override
    Object input(String text, ZoneId zone) {
        return TsQuery.parse(text, word -> TsQuery.lexeme(Utf8.encode(word.text()), word.weights(), word.prefix()));
    }

    @Override
    public int compare(Object a, Object b) {
        return Arrays.compareUnsigned(encodeKey(a), encodeKey(b));
    }

    /** Compares two lexemes as the operands of queries are compared. */
    public static int compareLexemes(byte[] a, byte[] b) {
        int order = Integer.compare(checksum(b), checksum(a));
        return order != 0 ? order : Arrays.compareUnsigned(a, b);
    }

    /** Returns PostgreSQL's variant of CRC-32, which shifts left although its table is the reflected one. */
    public static int checksum(byte[] bytes) {
        int crc = -1;
        for (byte b : bytes) {
            int term = (crc >>> 24 ^ b) & 0xFF;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                term = term >>> 1 ^ (-(term & 1) & CRC_POLYNOMIAL);
            }
            crc = term ^ crc << Byte.SIZE;
        }
        return ~crc;
    }

    @Override
    public Object hashKey(Object value) {
        return ByteBuffer.wrap(encodeKey(value));
    }

    @Override
    public long heapBytes(Object value) {
        TsQuery query = (TsQuery) value;
        return (long) TsQuery.NODE_BYTES * query.size() + query.lexemeBytes();
    }

    @Override
    public byte[] encode(Object value) {
        return ((TsQuery) value).encoding();
    }

    @Override
    public Object decode(byte[] bytes, int from, int to) {
        return receive(ByteBuffer.wrap(bytes, from, to - from));
    }

    @Override
    public byte[] send(Object value) {
        return encode(value);
    }

    @Override
    public Object receive(ByteBuffer data) {
        return assemble(
                data.getInt(),
                () -> {
                    int tag = data.get();
                    if (tag == 1) {
                        int weights = data.get();
                        boolean prefix = data.get() != 0;
                        TsScanner.requireValid(weights >>> TsVector.WEIGHTS.length() == 0);
                        return TsQuery.lexeme(TsScanner.readTerminated(data), weights, prefix);
                    }
                    int code = data.get();
                    TsScanner.requireValid(tag == 2 && code >= Kind.NOT.ordinal() && code <= Kind.PHRASE.ordinal());
                    return new Operator(Kind.values()[code], code == Kind.PHRASE.ordinal() ? data.getChar() : 0);
                },
                () -> 0);
    }

    private record Operator(Kind kind, int distance) {}

    /**
     * Builds a query from its nodes in the order of {@link TsQuery#nodes}.
     *
     * @param nodes returns the next lexeme or {@link Operator}
     * @param trailer returns any part of a phrase's distance that follows its operands
     */
    private static TsQuery assemble(int size, Supplier<Object> nodes, Supplier<Integer> trailer) {
        ResultSize.checkHeapBytes((long) size * TsQuery.NODE_BYTES);
        Deque<Object> stack = new ArrayDeque<>();
        for (int i = 0; i < size; i++) {
            Object node = nodes.get();
            TsScanner.requireValid(i == 0 || stack.getLast() instanceof Operator);
            while (node instanceof TsQuery operand && !stack.isEmpty()) {
                if (stack.peek() instanceof TsQuery right) {
                    stack.pop();
                    Operator operator = (Operator) stack.pop();
                    int distance = operator.kind == Kind.PHRASE ? operator.distance + trailer.get() : 0;
                    node = TsQuery.of(operator.kind, operand, right, distance);
                } else if (((Operator) stack.element()).kind == Kind.NOT) {
                    stack.pop();
                    node = TsQuery.not(operand);
                } else {
                    break;
                }
            }
            stack.push(node);
        }
        TsScanner.requireValid(size == 0 || stack.peekLast() instanceof TsQuery);
        return size == 0 ? TsQuery.EMPTY : (TsQuery) stack.pop();
    }

    @Override
    public byte[] encodeKey(Object value) {
        TsQuery query = (TsQuery) value;
        ByteArrayOutputStream key = new ByteArrayOutputStream();
        TsScanner.write(key, query.size(), Integer.BYTES);
        TsScanner.write(key, query.lexemeBytes(), Integer.BYTES);
        if (!query.isEmpty()) {
            writeKey(key, query);
        }
        return key.toByteArray();
    }

    private static void writeKey(ByteArrayOutputStream key, TsQuery query) {
        TsQuery node = query;
        for (; node.kind() == Kind.AND || node.kind() == Kind.OR; node = node.left()) {
            key.write(~node.kind().ordinal());
            writeKey(key, node.right());
        }
        key.write(~node.kind().ordinal());
        if (node.kind() == Kind.LEXEME) {
            TsScanner.write(key, checksum(node.lexeme()) ^ Integer.MAX_VALUE, Integer.BYTES);
            Encodings.writeDelimited(key, node.lexeme());
            return;
        }
        writeKey(key, node.right());
        if (node.kind() == Kind.PHRASE) {
            writeKey(key, node.left());
            TsScanner.write(key, ~node.distance(), Character.BYTES);
        }
    }

    @Override
    public Object decodeKey(byte[] key) {
        ByteBuffer in = ByteBuffer.wrap(key).position(2 * Integer.BYTES);
        Supplier<Object> nodes = () -> {
            Kind kind = Kind.values()[~in.get()];
            return kind == Kind.LEXEME
                    ? TsQuery.lexeme(Encodings.readDelimited(in.position(in.position() + Integer.BYTES)), 0, false)
                    : new Operator(kind, 0);
        };
        return assemble(in.getInt(0), nodes, () -> ~in.getChar() & Character.MAX_VALUE);
    }

    @Override
    public boolean hasLosslessKey() {
        return false;
    }
}
