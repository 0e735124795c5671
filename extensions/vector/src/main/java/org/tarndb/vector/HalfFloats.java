package org.tarndb.vector;

/** Conversions for the IEEE 754 binary16 format, which the JDK has only since Java 20. */
final class HalfFloats {
    private static final int SIGN = 0x8000;
    private static final int INFINITY = 0x7C00;
    private static final int FRACTION_BITS = 10;
    private static final int MIN_EXPONENT = -14;

    private HalfFloats() {}

    /** Rounds a finite number to the nearest value, with ties to even. Overflow yields infinity. */
    static short toBits(float value) {
        int exponent = Math.max(Math.getExponent(value), MIN_EXPONENT);
        // The leading bit of the significand, and any carry from rounding, increment the exponent field.
        int significand = (int) Math.rint(Math.scalb(Math.abs(value), FRACTION_BITS - exponent));
        int magnitude = Math.min(INFINITY, ((exponent - MIN_EXPONENT) << FRACTION_BITS) + significand);
        return (short) (((Float.floatToRawIntBits(value) >>> 16) & SIGN) | magnitude);
    }

    static float toFloat(short bits) {
        int shifted = ((bits & SIGN) << 16) | ((bits & (SIGN - 1)) << 13);
        // The factor makes up for the different exponent biases.
        return (bits & INFINITY) == INFINITY
                ? Float.intBitsToFloat(shifted | 0x7F800000)
                : Float.intBitsToFloat(shifted) * 0x1p112f;
    }
}
