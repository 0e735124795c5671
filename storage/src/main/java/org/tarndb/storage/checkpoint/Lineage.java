package org.tarndb.storage.checkpoint;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What distinguishes a database from its copies, which have the same ID and can have the same path.
 *
 * <p>A database leaves a new <em>stamp</em> with each write to a backup repository or a published table, and writes
 * there only if it has issued the previous one. A copy of the files has issued none. A clone of the whole volume has
 * issued only those from before the cloning. Thread-safe.
 */
public interface Lineage {
    /** The lineage of an in-memory database. Its stamps are empty, and it accepts all others. */
    Lineage NONE = new Lineage() {
        @Override
        public boolean hasIssued(String stamp) {
            return true;
        }

        @Override
        public boolean isOfFamily(String stamp) {
            return true;
        }

        @Override
        public String issue() {
            return "";
        }
    };

    /** A stamp: its number, the issuer's random ID, and the epoch if the issuer is a cluster. */
    Pattern STAMP = Pattern.compile("(\\d{1,18})-(\\p{XDigit}{1,16})(?:-\\d{1,18})?");

    /** The ID that no issuer has. */
    long NO_ISSUER = 0;

    /** The number of opens or leaders whose stamps are recognized. */
    int MAX_ISSUERS = 1000;

    /** Returns whether a stamp is empty, or was issued by one of the latest issuers in this database's own history. */
    boolean hasIssued(String stamp);

    /**
     * Returns whether a stamp of any age is empty, or comes from this database or a clone of its volume. This suffices
     * for a stamp that the database itself stores, which cannot be from another clone.
     */
    boolean isOfFamily(String stamp);

    /** Returns a stamp that this database will recognize, also after a crash. */
    String issue();

    /** Returns the upper half of an issuer's ID, which all issuers of a database share, but not those of a copy. */
    private static long familyOf(long id) {
        return id & (-1L << Integer.SIZE);
    }

    /** Returns the ID of a new issuer. It starts a family if its predecessor is {@link #NO_ISSUER}. */
    static long nextId(long previous, long random) {
        return (previous == NO_ISSUER ? random : familyOf(previous) | (random >>> Integer.SIZE)) | 1;
    }

    /** Returns whether a stamp is empty or from the family of an issuer. */
    static boolean sharesFamily(String stamp, long id) {
        Matcher parts = STAMP.matcher(stamp);
        return stamp.isEmpty()
                || (parts.matches() && familyOf(Long.parseUnsignedLong(parts.group(2), 16)) == familyOf(id));
    }

    /** Returns the position of a stamp among those of its database, or 0 if it is empty or invalid. */
    static long numberOf(String stamp) {
        Matcher parts = STAMP.matcher(stamp);
        return parts.matches() ? Long.parseLong(parts.group(1)) : 0;
    }
}
