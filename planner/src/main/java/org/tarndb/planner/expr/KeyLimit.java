package org.tarndb.planner.expr;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.pattern.LikePattern;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.SqlType;

/**
 * One end of a key range that contains every key that matches a value, and possibly others. Only scans evaluate it, and
 * they check the original condition too. A NULL upper end is unbounded if the kind {@linkplain Kind#isText is text}.
 */
public record KeyLimit(Kind kind, boolean upper, Expr operand) implements CompositeExpr {
    /** No zone changes its offset by more than a day, so a transition further away than this has no effect. */
    private static final Duration TRANSITION_WINDOW = Duration.ofDays(2);

    /** The ways in which keys match the value. */
    public enum Kind {
        /** The value is a LIKE pattern. The upper end is exclusive. */
        PATTERN,
        /** The keys start with the value. The upper end is exclusive. */
        PREFIX,
        /** The keys are exact numbers, which are rounded before they are compared with the value. */
        FLOAT,
        /** The keys are dates or timestamps, which are compared with the value in the session's time zone. */
        LOCAL_TIME;

        public boolean isText() {
            return this == PATTERN || this == PREFIX;
        }
    }

    @Override
    public SqlType type() {
        return kind.isText() ? SqlType.VARCHAR : kind == Kind.FLOAT ? SqlType.DOUBLE : SqlType.TIMESTAMP;
    }

    @Override
    public List<Expr> children() {
        return List.of(operand);
    }

    @Override
    public Expr withChildren(List<Expr> children) {
        return new KeyLimit(kind, upper, children.get(0));
    }

    @Override
    public Volatility volatility() {
        return kind == Kind.LOCAL_TIME ? Volatility.STABLE : Volatility.IMMUTABLE;
    }

    @Override
    public CompiledExpr compile() {
        return new RowWiseEvaluator(this, (values, context) -> {
            Object value = values[0];
            if (value == null) {
                return null;
            }
            return switch (kind) {
                case PATTERN -> ofPattern((String) value);
                case PREFIX -> ofPrefix((String) value);
                case FLOAT -> (Object) (upper ? Math.nextUp((Double) value) : Math.nextDown((Double) value));
                case LOCAL_TIME ->
                    (Object) localTime((Long) value, context.session().zone());
            };
        });
    }

    /** Returns the key bound for a pattern. A literal that ends in a backslash excludes longer keys. */
    private @Nullable String ofPattern(String pattern) {
        String prefix = LikePattern.prefix(pattern);
        return LikePattern.isUnfinishedLiteral(pattern) ? prefix : ofPrefix(prefix);
    }

    private @Nullable String ofPrefix(String prefix) {
        if (!upper) {
            return prefix;
        }
        int last = prefix.isEmpty() ? Character.MAX_CODE_POINT : prefix.codePointBefore(prefix.length());
        int next = last + 1 == Character.MIN_SURROGATE ? Character.MAX_SURROGATE + 1 : last + 1;
        if (next > Character.MAX_CODE_POINT || (last >= Character.MIN_SURROGATE && last <= Character.MAX_SURROGATE)) {
            return null;
        }
        return prefix.substring(0, prefix.length() - Character.charCount(last)) + Character.toString(next);
    }

    /** Applies the extreme offset near an instant, because local times are not monotonic around a transition. */
    private long localTime(long micros, ZoneId zone) {
        if (!DateTimes.isFinite(micros)) {
            return micros;
        }
        Instant instant = DateTimes.toInstant(micros);
        Instant start = instant.minus(TRANSITION_WINDOW);
        int offset = zone.getRules().getOffset(start).getTotalSeconds();
        for (ZoneOffsetTransition transition = zone.getRules().nextTransition(start);
                transition != null && transition.getInstant().isBefore(instant.plus(TRANSITION_WINDOW));
                transition = zone.getRules().nextTransition(transition.getInstant())) {
            int after = transition.getOffsetAfter().getTotalSeconds();
            offset = upper ? Math.max(offset, after) : Math.min(offset, after);
        }
        return micros + TimeUnit.SECONDS.toMicros(offset);
    }

    @Override
    public String toString() {
        return (upper ? "above(" : "below(") + operand + ")";
    }
}
