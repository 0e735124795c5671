package org.tarndb.replication;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A node's name and the {@code host:port} address at which other nodes reach it. */
record Member(String name, String address) {
    private static final Pattern ADDRESS = Pattern.compile("(\\[[0-9a-fA-F:]+]|[A-Za-z0-9.-]+):([1-9]\\d{0,4})");

    Member {
        if (!name.matches("[\\w-]{1,63}")) {
            throw invalid("invalid node name \"" + name + "\"")
                    .withHint("Use letters, digits, hyphens and underscores.");
        }
        parseAddress(address);
    }

    static InetSocketAddress parseAddress(String address) {
        Matcher matcher = ADDRESS.matcher(address);
        if (!matcher.matches() || Integer.parseInt(matcher.group(2)) > 65_535) {
            throw invalid("invalid node address \"" + address + "\"").withHint("Use HOST:PORT.");
        }
        return InetSocketAddress.createUnresolved(matcher.group(1), Integer.parseInt(matcher.group(2)));
    }

    /** Parses {@code name=host:port,...}. Throws INVALID_PARAMETER_VALUE or DUPLICATE_OBJECT. */
    static List<Member> parse(String text) {
        List<Member> members = new ArrayList<>();
        for (String item : text.split(",", -1)) {
            String[] fields = item.split("=", -1);
            if (fields.length != 2) {
                throw invalid("invalid peer \"" + item + "\"").withHint("Use NAME=HOST:PORT.");
            }
            Member member = new Member(fields[0].strip(), fields[1].strip());
            member.requireDistinct(members);
            members.add(member);
        }
        return members;
    }

    static String format(List<Member> members) {
        return members.stream()
                .map(member -> member.name + "=" + member.address)
                .collect(Collectors.joining(","));
    }

    static List<Member> of(Collection<RaftPeer> peers) {
        return peers.stream()
                .map(peer -> new Member(peer.getId().toString(), peer.getAddress()))
                .sorted(Comparator.comparing(Member::name))
                .toList();
    }

    static Member find(List<Member> members, String name) {
        return members.stream()
                .filter(member -> member.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new TarnException(
                        ErrorCode.UNDEFINED_OBJECT, "node \"" + name + "\" is not among " + format(members)));
    }

    /** Throws DUPLICATE_OBJECT if one of the members has this name or address. */
    void requireDistinct(List<Member> members) {
        for (Member other : members) {
            if (other.name.equals(name) || other.address.equals(address)) {
                throw new TarnException(
                        ErrorCode.DUPLICATE_OBJECT,
                        "duplicate node name or address: " + this + " conflicts with " + other);
            }
        }
    }

    RaftPeerId id() {
        return RaftPeerId.valueOf(name);
    }

    RaftPeer toPeer() {
        return RaftPeer.newBuilder().setId(name).setAddress(address).build();
    }

    private static TarnException invalid(String message) {
        return new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, message);
    }

    @Override
    public String toString() {
        return "node \"" + name + "\" at " + address;
    }
}
