package org.tarndb.planner.function.builtin;

import java.util.function.LongBinaryOperator;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ResultSize;

/** The functions and operators on bit strings, whose values are strings of the digits 0 and 1. */
public final class BitStringFunctions implements FunctionLibrary {
    @Override
    public void declare(Declarations d) {
        d.scalar("||(varbit, varbit) -> varbit", "Concatenates bit strings.", a -> {
            ResultSize.check((long) a.text(0).length() + a.text(1).length());
            return a.text(0) + a.text(1);
        });
        d.scalar("&(bit, bit) -> bit", "Bitwise AND.", a -> combine(a.text(0), a.text(1), (x, y) -> x & y));
        d.scalar("|(bit, bit) -> bit", "Bitwise OR.", a -> combine(a.text(0), a.text(1), (x, y) -> x | y));
        d.scalar("#(bit, bit) -> bit", "Bitwise exclusive OR.", a -> combine(a.text(0), a.text(1), (x, y) -> x ^ y));
        d.scalar("~(bit) -> bit", "Bitwise NOT.", a -> combine(a.text(0), a.text(0), (x, y) -> ~x));
        d.scalar("<<(bit, integer) -> bit", "Shifts left, keeping the length.", a -> shift(a.text(0), a.integer(1)));
        d.scalar(">>(bit, integer) -> bit", "Shifts right, keeping the length.", a -> shift(a.text(0), -a.integer(1)));
        d.scalar("length(bit) -> integer; bit_length(bit) -> integer", "Number of bits.", a ->
                (long) a.text(0).length());
        d.scalar(
                "octet_length(bit) -> integer",
                "Number of bytes.",
                a -> (a.text(0).length() + 7L) / Byte.SIZE);
        d.scalar(
                "substring(bit, start integer [, count integer]) -> bit",
                "Extracts bits.",
                a -> TextFunctions.substring(a.text(0), a));
        d.scalar(
                "overlay(bit, new bit, start integer [, count integer]) -> bit",
                "Replaces bits.",
                a -> TextFunctions.overlay(a.text(0), a.text(1), a));
        d.scalar(
                "position(bit, search bit) -> integer",
                "Implements `position(search IN bit)`.",
                a -> a.text(0).isEmpty() ? 0L : TextFunctions.position(a.text(0), a.text(1), 1, a));
        d.scalar(
                "bit_count(bit) -> bigint",
                "Number of bits that are set.",
                a -> a.text(0).chars().filter(digit -> digit == '1').count());
        d.scalar(
                "get_bit(bit, integer) -> integer",
                "Bit at a zero-based index, counted from the left.",
                a -> a.text(0).charAt(index(a)) == '1' ? 1L : 0L);
        d.scalar("set_bit(bit, integer, value integer) -> bit", "Replaces a bit.", BitStringFunctions::setBit);
    }

    /** Applies an operator to each pair of bits. Throws STRING_LENGTH_MISMATCH if the lengths differ. */
    public static String combine(String left, String right, LongBinaryOperator operator) {
        if (left.length() != right.length()) {
            throw new TarnException(ErrorCode.STRING_LENGTH_MISMATCH, "cannot combine bit strings of different sizes");
        }
        StringBuilder bits = new StringBuilder(left.length());
        for (int i = 0; i < left.length(); i++) {
            bits.append(operator.applyAsLong(left.charAt(i), right.charAt(i)) & 1);
        }
        return bits.toString();
    }

    private static String shift(String bits, long left) {
        int distance = (int) Math.min(Math.abs(left), bits.length());
        String zeros = "0".repeat(distance);
        return left > 0 ? bits.substring(distance) + zeros : zeros + bits.substring(0, bits.length() - distance);
    }

    private static int index(Arguments a) {
        if (a.integer(1) < 0 || a.integer(1) >= a.text(0).length()) {
            throw new TarnException(ErrorCode.ARRAY_SUBSCRIPT_ERROR, "bit index " + a.integer(1) + " is out of range");
        }
        return (int) a.integer(1);
    }

    private static String setBit(Arguments a) {
        int index = index(a);
        if (a.integer(2) != 0 && a.integer(2) != 1) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "new bit must be 0 or 1");
        }
        return a.text(0).substring(0, index) + a.integer(2) + a.text(0).substring(index + 1);
    }
}
