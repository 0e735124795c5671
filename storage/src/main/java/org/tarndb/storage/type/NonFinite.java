package org.tarndb.storage.type;

import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The NUMERIC values that a {@code BigDecimal} cannot represent, in sort order. They are deliberately not a
 * {@link Number}, so code that expects a finite value fails instead of computing with one. Files store the ordinals.
 */
public enum NonFinite {
    NEGATIVE_INFINITY(Double.NEGATIVE_INFINITY),
    INFINITY(Double.POSITIVE_INFINITY),
    /** Equals itself and sorts above all other values. */
    NAN(Double.NaN);

    private final double value;

    NonFinite(double value) {
        this.value = value;
    }

    /** Returns the constant for a double that is not finite. */
    public static NonFinite of(double value) {
        if (Double.isFinite(value)) {
            throw new IllegalArgumentException(value + " is finite");
        }
        return value < 0 ? NEGATIVE_INFINITY : value > 0 ? INFINITY : NAN;
    }

    public double toDouble() {
        return value;
    }

    /** Returns the error for converting this value to a type that has only finite values. */
    public TarnException cannotConvert(Object target) {
        return new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "cannot convert " + this + " to " + target);
    }

    @Override
    public String toString() {
        return Double.toString(value);
    }
}
