package org.tarndb.planner.function.builtin;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.function.BinaryOperator;
import java.util.function.IntBinaryOperator;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Inet;
import org.tarndb.storage.type.TypeKind;

/** The functions and operators on IP addresses and MAC addresses. */
final class NetworkFunctions implements FunctionLibrary {
    private static final String MAC = " for macaddr, macaddr8";

    @Override
    public void declare(Declarations d) {
        declareOperators(d);
        d.scalar("abbrev(inet) -> text", "The text form, which omits the prefix length of a host.", a -> a.print(0));
        d.scalar(
                "abbrev(cidr) -> text",
                "Omits the bytes after the prefix.",
                a -> inet(a, 0).abbreviation());
        d.scalar(
                "host(inet) -> text",
                "The address without the prefix length.",
                a -> inet(a, 0).host());
        d.scalar(
                "family(inet) -> integer",
                "4 for IPv4, 6 for IPv6.",
                a -> inet(a, 0).isIpv4() ? 4L : 6L);
        d.scalar("masklen(inet) -> integer", "The prefix length.", a ->
                (long) inet(a, 0).prefix());
        d.scalar(
                "set_masklen(T, integer) -> T for inet, cidr",
                "Changes the prefix length; -1 is the maximum.",
                NetworkFunctions::setPrefix);
        d.scalar(
                "network(inet) -> cidr",
                "Clears the bits after the prefix.",
                a -> inet(a, 0).network());
        d.scalar(
                "broadcast(inet) -> inet",
                "Sets the bits after the prefix.",
                a -> inet(a, 0).withAddress(inet(a, 0).address().or(inet(a, 0).hostMask())));
        d.scalar(
                "netmask(inet) -> inet",
                "The mask of the prefix.",
                a -> hostMask(inet(a, 0)).not());
        d.scalar("hostmask(inet) -> inet", "The mask of the bits after the prefix.", a -> hostMask(inet(a, 0)));
        d.scalar(
                "inet_same_family(inet, inet) -> boolean",
                "Whether both are IPv4 or both are IPv6.",
                a -> inet(a, 0).bits() == inet(a, 1).bits());
        d.scalar(
                "inet_merge(inet, inet) -> cidr",
                "Smallest network that contains both.",
                a -> inet(a, 0)
                        .withPrefix(inet(a, 0).commonPrefix(sameFamily(a)))
                        .network());
        declareMacAddresses(d);
    }

    private static void declareOperators(Declarations d) {
        d.scalar("<<(inet, inet) -> boolean", "Is a proper subnet of.", a -> containsProperly(inet(a, 1), inet(a, 0)));
        d.scalar(
                "<<=(inet, inet) -> boolean",
                "Is a subnet of, or equal.",
                a -> inet(a, 1).contains(inet(a, 0)));
        d.scalar(">>(inet, inet) -> boolean", "Has the proper subnet.", a -> containsProperly(inet(a, 0), inet(a, 1)));
        d.scalar(
                ">>=(inet, inet) -> boolean",
                "Has the subnet, or is equal.",
                a -> inet(a, 0).contains(inet(a, 1)));
        d.scalar(
                "&&(inet, inet) -> boolean",
                "Either contains the other.",
                a -> inet(a, 0).contains(inet(a, 1)) || inet(a, 1).contains(inet(a, 0)));
        d.scalar("~(inet) -> inet", "Bitwise NOT.", a -> inet(a, 0).not());
        d.scalar("&(inet, inet) -> inet", "Bitwise AND.", a -> combine(a, BigInteger::and));
        d.scalar("|(inet, inet) -> inet", "Bitwise OR.", a -> combine(a, BigInteger::or));
        d.scalar("+(inet, bigint) -> inet", "Adds an offset.", a -> add(inet(a, 0), BigInteger.valueOf(a.integer(1))));
        d.scalar("+(bigint, inet) -> inet", "Adds an offset.", a -> add(inet(a, 1), BigInteger.valueOf(a.integer(0))));
        d.scalar(
                "-(inet, bigint) -> inet",
                "Subtracts an offset.",
                a -> add(inet(a, 0), BigInteger.valueOf(a.integer(1)).negate()));
        d.scalar("-(inet, inet) -> bigint", "Distance between the addresses.", a -> {
            BigInteger distance = inet(a, 0).address().subtract(sameFamily(a).address());
            requireInRange(distance.bitLength() < Long.SIZE);
            return distance.longValue();
        });
    }

    private static void declareMacAddresses(Declarations d) {
        d.scalar("~(T) -> T" + MAC, "Bitwise NOT.", a -> combineBytes(a, (x, y) -> ~x));
        d.scalar("&(T, T) -> T" + MAC, "Bitwise AND.", a -> combineBytes(a, (x, y) -> x & y));
        d.scalar("|(T, T) -> T" + MAC, "Bitwise OR.", a -> combineBytes(a, (x, y) -> x | y));
        d.scalar("trunc(T) -> T" + MAC, "Clears all but the first three bytes.", a -> {
            byte[] bytes = a.type(0).encode(a.value(0));
            Arrays.fill(bytes, 3, bytes.length, (byte) 0);
            return a.type(0).decode(bytes, 0, bytes.length);
        });
        d.scalar("macaddr8_set7bit(macaddr8) -> macaddr8", "Sets the seventh bit, for use in an IPv6 address.", a -> {
            byte[] bytes = a.type(0).encode(a.value(0));
            bytes[0] |= 2;
            return a.type(0).decode(bytes, 0, bytes.length);
        });
    }

    private static Inet inet(Arguments a, int index) {
        return (Inet) a.value(index);
    }

    /** Returns the second argument, which must have the family of the first. */
    private static Inet sameFamily(Arguments a) {
        if (inet(a, 0).bits() != inet(a, 1).bits()) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE, "cannot combine addresses of different families");
        }
        return inet(a, 1);
    }

    private static boolean containsProperly(Inet network, Inet subnet) {
        return network.prefix() < subnet.prefix() && network.contains(subnet);
    }

    private static Inet hostMask(Inet value) {
        return new Inet(value.hostMask(), value.bits(), value.bits());
    }

    private static Inet setPrefix(Arguments a) {
        Inet value = inet(a, 0);
        long length = a.integer(1) == -1 ? value.bits() : a.integer(1);
        if (length < 0 || length > value.bits()) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "invalid mask length: " + length);
        }
        Inet result = value.withPrefix((int) length);
        return a.resultType().kind() == TypeKind.CIDR ? result.network() : result;
    }

    private static Inet combine(Arguments a, BinaryOperator<BigInteger> operator) {
        Inet left = inet(a, 0);
        Inet right = sameFamily(a);
        return new Inet(
                operator.apply(left.address(), right.address()), left.bits(), Math.max(left.prefix(), right.prefix()));
    }

    private static Inet add(Inet value, BigInteger offset) {
        BigInteger sum = value.address().add(offset);
        requireInRange(sum.signum() >= 0 && sum.bitLength() <= value.bits());
        return value.withAddress(sum);
    }

    private static void requireInRange(boolean condition) {
        if (!condition) {
            throw new TarnException(ErrorCode.NUMERIC_OUT_OF_RANGE, "result is out of range");
        }
    }

    private static Object combineBytes(Arguments a, IntBinaryOperator operator) {
        byte[] bytes = a.type(0).encode(a.value(0));
        byte[] other = a.type(0).encode(a.value(a.count() - 1));
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) operator.applyAsInt(bytes[i], other[i]);
        }
        return a.type(0).decode(bytes, 0, bytes.length);
    }
}
