package org.tarndb.planner.function;

import java.math.BigDecimal;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.CollationProvider;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.NonFinite;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;

/**
 * The arguments of a function call, in the internal form that {@link org.tarndb.storage.type} defines. Indexes start at
 * 0. Only {@link #get} and {@link #isNull} can read a NULL argument. Not thread-safe.
 */
public final class Arguments {
    private static final int STEPS_PER_POLL = 256;

    private final List<SqlType> types;
    private final SqlType resultType;
    private final EvaluationContext context;
    private final @Nullable Object[] values;
    private final AtomicReference<@Nullable CacheEntry> cache;
    private @Nullable Collation collation;
    private CollationProvider.@Nullable Collator collator;
    private int steps;

    private record CacheEntry(Object key, Object value) {}

    /** Creates arguments that are all NULL. */
    public Arguments(List<SqlType> types, SqlType resultType, EvaluationContext context) {
        this(types, resultType, context, new AtomicReference<>());
    }

    private Arguments(
            List<SqlType> types,
            SqlType resultType,
            EvaluationContext context,
            AtomicReference<@Nullable CacheEntry> cache) {
        this.types = types;
        this.resultType = resultType;
        this.context = context;
        this.values = new @Nullable Object[types.size()];
        this.cache = cache;
    }

    /** Creates arguments for another execution of the same call, sharing the {@link #cached} value. Thread-safe. */
    public Arguments withContext(EvaluationContext other) {
        return new Arguments(types, resultType, other, cache);
    }

    /** Creates the arguments of a nested call, including its defaults. It shares the {@link #cached} value. */
    public Arguments forCall(ResolvedCall call, Object... given) {
        List<SqlType> all = new ArrayList<>(call.argumentTypes());
        call.defaults().forEach(omitted -> all.add(omitted.type()));
        Arguments nested = new Arguments(all, call.resultType(), context, cache);
        for (int i = 0; i < all.size(); i++) {
            nested.set(
                    i,
                    i < given.length
                            ? given[i]
                            : call.defaults().get(i - given.length).value());
        }
        return nested;
    }

    public void set(int index, @Nullable Object value) {
        values[index] = value;
    }

    public int count() {
        return values.length;
    }

    /** Returns a copy of the values. */
    public @Nullable Object[] toArray() {
        return values.clone();
    }

    public boolean isNull(int index) {
        return values[index] == null;
    }

    public @Nullable Object get(int index) {
        return values[index];
    }

    public Object value(int index) {
        return Objects.requireNonNull(values[index]);
    }

    public String text(int index) {
        return (String) value(index);
    }

    /** Returns an integer, a date in days, or a time or timestamp in microseconds. */
    public long integer(int index) {
        return (Long) value(index);
    }

    /** Returns a REAL or DOUBLE PRECISION value. */
    public double real(int index) {
        return (Double) value(index);
    }

    /** Returns a NUMERIC value. Throws FEATURE_NOT_SUPPORTED if it is {@link NonFinite}. */
    public BigDecimal decimal(int index) {
        if (values[index] instanceof NonFinite special) {
            throw special.cannotConvert("a finite number");
        }
        return (BigDecimal) value(index);
    }

    /** Returns whether an argument is a NUMERIC NaN or infinity, which {@link #decimal} cannot read. */
    public boolean hasNonFinite() {
        for (Object value : values) {
            if (value instanceof NonFinite) {
                return true;
            }
        }
        return false;
    }

    public boolean bool(int index) {
        return (Boolean) value(index);
    }

    /** Returns a BYTEA value, which the caller must not modify. */
    public byte[] bytes(int index) {
        return (byte[]) value(index);
    }

    public Interval interval(int index) {
        return (Interval) value(index);
    }

    /** Returns the text output of an argument of any type. */
    public String print(int index) {
        return format(type(index), value(index));
    }

    /** Returns the text output of a value. It reads the session only if the type requires it. */
    public String format(SqlType type, Object value) {
        return type.format(
                value,
                type.dependsOnZone() ? zone() : ZoneOffset.UTC,
                TextStyle.appliesTo(type) ? context.session().style() : TextStyle.DEFAULT);
    }

    /** Converts text input to a value. It reads the session only if the type requires it. */
    public Object parse(SqlType type, String text) {
        return type.parse(
                text,
                type.dependsOnZone() ? zone() : ZoneOffset.UTC,
                TextStyle.appliesToInput(type) ? context.session().style() : TextStyle.DEFAULT);
    }

    public SqlType type(int index) {
        return types.get(index);
    }

    public Collation collation() {
        if (collation == null) {
            collation = Collation.of(types);
        }
        return collation;
    }

    /** Returns the collator of the call, or null if its collation needs none. See {@link Collation#collator}. */
    public CollationProvider.@Nullable Collator collator() {
        if (collator == null && !collation().sortsByCodePoint()) {
            collator = collation().collator();
        }
        return collator;
    }

    /** Throws unless only identical strings are equal. {@code feature} names the operation that relies on that. */
    public void requireDeterministic(String feature) {
        if (!collation().isDeterministic() && collator() != null) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED, "nondeterministic collations are not supported for " + feature);
        }
    }

    public SqlType resultType() {
        return resultType;
    }

    /** Returns the state of the statement. An immutable function must not use it. */
    public EvaluationContext context() {
        return context;
    }

    /** Returns the session time zone. An immutable function must not use it. */
    public ZoneId zone() {
        return context.session().zone();
    }

    /**
     * Throws if the statement was canceled. Call it in every step of a long loop; only some of the calls poll. A poll
     * also abandons constant folding, so expensive calls run during execution instead of planning.
     */
    public void checkCancelled() {
        if (++steps % STEPS_PER_POLL == 0) {
            context.cancellation().throwIfCancelled();
        }
    }

    /** Returns a thread-safe derived value, such as a compiled pattern, and reuses it until the key changes. */
    public <T> T cached(Object key, Class<T> type, Supplier<T> factory) {
        CacheEntry entry = cache.get();
        if (entry == null || !entry.key.equals(key)) {
            entry = new CacheEntry(key, factory.get());
            cache.set(entry);
        }
        return type.cast(entry.value);
    }
}
