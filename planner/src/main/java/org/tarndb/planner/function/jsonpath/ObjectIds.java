package org.tarndb.planner.function.jsonpath;

import java.math.BigDecimal;
import java.util.IdentityHashMap;
import java.util.Map;
import org.tarndb.planner.function.Decimals;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.Json.JsonArray;
import org.tarndb.storage.type.Json.JsonNumber;
import org.tarndb.storage.type.Json.JsonObject;
import org.tarndb.storage.type.Json.JsonString;
import org.tarndb.storage.type.SqlType;

/**
 * The identifiers that {@code keyvalue()} reports for the objects in one document. They equal PostgreSQL's, which
 * combine the number of the document with an object's byte offset in PostgreSQL's storage format.
 */
final class ObjectIds {
    private static final long IDS_PER_DOCUMENT = 10_000_000_000L;
    /** The size of a container's header and of each of its entries, and the alignment of containers and numbers. */
    private static final int WORD_BYTES = 4;

    /** The largest scale, and weight in base 10,000, that fits the short header of a number. */
    private static final int SHORT_HEADER_LIMIT = 63;

    private final Json document;
    private final long number;
    private final Map<Json, Long> offsets = new IdentityHashMap<>(0);

    ObjectIds(Json document, long number) {
        this.document = document;
        this.number = number;
    }

    @SuppressWarnings("ReferenceEquality")
    long of(JsonObject object) {
        if (offsets.isEmpty() && document != object) {
            layOut(document, 0);
        }
        return number * IDS_PER_DOCUMENT + offsets.getOrDefault(object, 0L);
    }

    /** Records the offsets of the objects in a value, and returns the offset after it. */
    private long layOut(Json value, long offset) {
        long end = (offset + WORD_BYTES - 1) / WORD_BYTES * WORD_BYTES;
        if (value instanceof JsonObject object) {
            offsets.put(object, end);
            end += WORD_BYTES * (1 + 2L * object.members().size());
            for (String name : object.members().keySet()) {
                end += SqlType.TEXT.encode(name).length;
            }
            for (Json member : object.members().values()) {
                end = layOut(member, end);
            }
            return end;
        }
        if (value instanceof JsonArray array) {
            end += WORD_BYTES * (1L + array.elements().size());
            for (Json element : array.elements()) {
                end = layOut(element, end);
            }
            return end;
        }
        if (value instanceof JsonNumber decimal) {
            return end + WORD_BYTES + numberBytes(decimal.value());
        }
        return offset + (value instanceof JsonString string ? SqlType.TEXT.encode(string.value()).length : 0);
    }

    private static long numberBytes(BigDecimal value) {
        if (value.signum() == 0) {
            return value.scale() > SHORT_HEADER_LIMIT ? 4 : 2;
        }
        int weight = Math.floorDiv(value.precision() - value.scale() - 1, 4);
        int zeros = value.precision() - Decimals.minScale(new BigDecimal(value.unscaledValue(), value.precision()));
        int lastWeight = Math.floorDiv(zeros - value.scale(), 4);
        return (Math.max(value.scale(), weight) > SHORT_HEADER_LIMIT ? 4 : 2) + 2L * (weight - lastWeight + 1);
    }
}
