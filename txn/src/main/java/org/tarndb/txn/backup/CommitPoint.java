package org.tarndb.txn.backup;

import java.util.regex.Matcher;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.version.DatabaseVersion;

/**
 * The identity of a commit. The time distinguishes commits that received the same CSN in different histories.
 *
 * @param micros the commit time in microseconds since 1970
 */
public record CommitPoint(long csn, long micros) implements Comparable<CommitPoint> {
    /** The regular expression for {@link #name}, which has two groups. */
    static final String NAME = "(\\d{1,18})\\.(\\d{1,18})";

    static CommitPoint of(DatabaseVersion version) {
        return new CommitPoint(version.csn(), version.commitMicros());
    }

    static CommitPoint parse(Matcher name, int firstGroup) {
        return new CommitPoint(Long.parseLong(name.group(firstGroup)), Long.parseLong(name.group(firstGroup + 1)));
    }

    /** Returns the form that file names use. */
    String name() {
        return csn + "." + micros;
    }

    /** Returns whether both the CSN and the time are at most those of another point. */
    boolean isWithin(CommitPoint limit) {
        return csn <= limit.csn && micros <= limit.micros;
    }

    /** Orders by time, and then by CSN. */
    @Override
    public int compareTo(CommitPoint other) {
        return micros != other.micros ? Long.compare(micros, other.micros) : Long.compare(csn, other.csn);
    }

    @Override
    public String toString() {
        return "CSN " + csn + " at " + DateTimes.toInstant(micros);
    }
}
