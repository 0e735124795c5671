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
        public String issue() {
            return "";
        }
    };

    /** A stamp: its number, the issuer's random ID, and the epoch if the issuer is a cluster. */
    Pattern STAMP = Pattern.compile("(\\d{1,18})-(\\p{XDigit}{1,16})(?:-(\\d{1,18}))?");

    /** The random ID of the issuers that are too old to be remembered. */
    long FORGOTTEN = 0;

    /** Returns whether a stamp is empty or was issued by this database. */
    boolean hasIssued(String stamp);

    /** Returns a stamp that this database will recognize, also after a crash. */
    String issue();

    /** Returns the position of a stamp among those of its database, or 0 if it is empty or invalid. */
    static long numberOf(String stamp) {
        Matcher parts = STAMP.matcher(stamp);
        return parts.matches() ? Long.parseLong(parts.group(1)) : 0;
    }
}
