package org.tarndb.storage.type;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.Arrays;

/** The TSVECTOR type. The key encoding defines the order, which starts with the size in PostgreSQL. */
final class TsVectorType extends SqlType {
    TsVectorType() {
        super(TypeKind.TSVECTOR);
    }

    @Override
    Object input(String text, ZoneId zone) {
        TsScanner in = new TsScanner(text, kind());
        TsVector.Builder vector = new TsVector.Builder();
        while (in.skipSpaces()) {
            byte[] lexeme = Utf8.encode(in.word());
            vector.addAll(lexeme);
            if (in.accept(':')) {
                do {
                    vector.add(lexeme, readOccurrence(in));
                } while (in.accept(','));
            }
        }
        return vector.build();
    }

    private static int readOccurrence(TsScanner in) {
        int position = in.number();
        int weight = 0;
        while (!in.atSpace() && in.peek() != ',') {
            if (in.atDigit()) {
                in.number();
            } else if (weight != 0 || (weight = in.accept('*') ? 3 : in.weight()) < 0) {
                throw in.syntaxError();
            }
        }
        if (position == 0) {
            throw in.syntaxError();
        }
        return TsVector.occurrence(position, weight);
    }

    @Override
    public int compare(Object a, Object b) {
        return a.equals(b) ? 0 : Arrays.compareUnsigned(encodeKey(a), encodeKey(b));
    }

    @Override
    public long heapBytes(Object value) {
        return 2 * OBJECT_BYTES + encode(value).length;
    }

    @Override
    public byte[] encode(Object value) {
        return ((TsVector) value).encoding();
    }

    @Override
    public Object decode(byte[] bytes, int from, int to) {
        return new TsVector(Arrays.copyOfRange(bytes, from, to));
    }

    @Override
    public byte[] encodeKey(Object value) {
        TsVector vector = (TsVector) value;
        ByteArrayOutputStream key = new ByteArrayOutputStream();
        TsScanner.write(key, Integer.BYTES * vector.size() + vector.dataBytes(), Integer.BYTES);
        TsScanner.write(key, vector.size(), Integer.BYTES);
        for (int i = 0; i < vector.size(); i++) {
            key.write(vector.count(i) == 0 ? 1 : 0);
            Encodings.writeDelimited(key, vector.lexeme(i));
            TsScanner.write(key, ~vector.count(i), Character.BYTES);
            for (int occurrence : vector.occurrences(i)) {
                TsScanner.write(
                        key, ~(TsVector.position(occurrence) << 2 | TsVector.weight(occurrence)), Character.BYTES);
            }
        }
        return key.toByteArray();
    }

    @Override
    public Object decodeKey(byte[] key) {
        TsVector.Builder vector = new TsVector.Builder();
        for (ByteBuffer in = ByteBuffer.wrap(key).position(2 * Integer.BYTES); in.hasRemaining(); ) {
            in.get();
            byte[] lexeme = Encodings.readDelimited(in);
            vector.addAll(lexeme);
            for (int i = (char) ~in.getChar(); i > 0; i--) {
                int bits = (char) ~in.getChar();
                vector.add(lexeme, TsVector.occurrence(bits >> 2, bits & 3));
            }
        }
        return vector.build();
    }

    @Override
    public byte[] send(Object value) {
        TsVector vector = (TsVector) value;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        TsScanner.write(out, vector.size(), Integer.BYTES);
        for (int i = 0; i < vector.size(); i++) {
            out.writeBytes(vector.lexeme(i));
            out.write(0);
            TsScanner.write(out, vector.count(i), Character.BYTES);
            for (int occurrence : vector.occurrences(i)) {
                TsScanner.write(out, occurrence, Character.BYTES);
            }
        }
        return out.toByteArray();
    }

    @Override
    public Object receive(ByteBuffer data) {
        TsVector.Builder vector = new TsVector.Builder();
        int size = data.getInt();
        TsScanner.requireValid(size >= 0);
        for (int i = 0; i < size; i++) {
            byte[] lexeme = TsScanner.readTerminated(data);
            vector.addAll(lexeme);
            for (int count = data.getChar(); count > 0; count--) {
                int occurrence = data.getChar();
                TsScanner.requireValid(TsVector.position(occurrence) > 0);
                vector.add(lexeme, occurrence);
            }
        }
        return vector.build();
    }
}
