package org.tarndb.snapshots.iceberg;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.manifest.CommitAuthority;
import org.tarndb.snapshots.manifest.ManifestLocation;
import org.tarndb.storage.error.TarnException;

/**
 * The versioned Iceberg metadata of the tables in an object store.
 *
 * <p>A table is identified by its key prefix, which ends with a slash. Methods throw the same errors as
 * {@link org.tarndb.snapshots.manifest.ManifestLog}. Thread-safe.
 */
public interface MetadataLog {
    /** The outcome of a claim. */
    sealed interface Outcome {
        /** The version is committed, durable and visible to all readers. */
        record Committed() implements Outcome {}

        /** Another writer committed the version. The claim has no effect. */
        record Conflict() implements Outcome {}

        /** The claim may have succeeded, so the files it references must not be deleted. */
        record Unknown(TarnException failure) implements Outcome {}

        /** The claim definitely failed and cannot take effect later. */
        record Failed(TarnException failure) implements Outcome {}

        /** Returns the error to throw, or null for a success or a conflict. */
        default @Nullable TarnException failure() {
            return null;
        }
    }

    /** A metadata version and its location. */
    record Version(String table, ManifestLocation location) {
        /** Returns the version number, starting at 1. */
        public long version() {
            return location.version();
        }

        public String key() {
            return table + location.path();
        }
    }

    /**
     * A proposed next version of a table's metadata.
     *
     * @param base the version it derives from, or null for a new table
     * @param json the metadata in UTF-8; not copied
     */
    record Claim(String table, @Nullable Version base, byte[] json) {
        public long version() {
            return base == null ? 1 : base.version() + 1;
        }
    }

    /** Returns the latest version, or empty if the table does not exist. */
    Optional<Version> latest(String table);

    /**
     * Updates the version hint if a publisher crashed or failed before writing it, or wrote it late. A failure is only
     * a warning. Does nothing if the log is read-only.
     *
     * @param latest a recent result of {@link #latest}
     */
    void repairHint(Version latest);

    /** Returns the specified version, if it exists. */
    Optional<Version> version(String table, long version);

    /** Returns all version numbers in ascending order. */
    List<Long> versions(String table);

    /** Reads a version's JSON and verifies it against the recorded size and hash. */
    byte[] read(Version version);

    /**
     * Commits the next version of several tables. Failures are returned rather than thrown so that partial success can
     * be reported.
     *
     * <p>If {@link #maxTables} is greater than 1, the claims are atomic and share one outcome. Otherwise they are
     * committed one at a time, and those after a failed or unknown claim fail without being attempted.
     *
     * @param claims one claim per table; at most {@link #maxTables} unless that is 1
     * @return the outcomes, in the order of the claims
     */
    List<Outcome> commit(List<Claim> claims);

    /** Returns the maximum number of tables that can be committed atomically. */
    int maxTables();

    /** Returns the kind of store that arbitrates commits. */
    CommitAuthority authority();
}
