package org.tarndb.snapshots.manifest;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A strongly consistent map from (table base URI, version) to a manifest's path, size and hash. A completed write is
 * durable and visible to every later call from any process.
 *
 * <p>After an {@link IOException}, the outcome of a write is unknown, unless the exception is a
 * {@link org.tarndb.snapshots.objectstore.NotWrittenException}. A failed read never means that the row is absent.
 *
 * <p>Rows do not store ETags, because two processes that write identical bytes may receive different ETags.
 * Implementations must be thread-safe.
 */
public interface ExternalManifestStore extends AutoCloseable {
    Optional<ManifestRow> get(String base, long version) throws IOException;

    /** Returns the row with the highest version, ignoring detached versions. */
    Optional<ManifestRow> getLatestVersion(String base) throws IOException;

    /**
     * Atomically checks all claims and inserts their rows. This is the linearization point of a commit: at most one
     * claim per version succeeds, and a claim fails if its table was dropped, recreated or advanced after the writer
     * read it.
     *
     * @param claims between one and {@link #maxTables} claims with distinct (base, version) keys
     * @return false if a {@link ManifestClaim} condition fails; the existing row may come from the caller's own earlier
     *     request whose response was lost
     */
    boolean putIfNotExists(List<ManifestClaim> claims) throws IOException;

    /**
     * Atomically replaces the row with the same base and version if it has the expected path.
     *
     * @return false if the row is absent or has a different path
     */
    boolean putIfExists(ManifestRow row, String expectedPath) throws IOException;

    /** Deletes the row of a version if it has the specified path. */
    void delete(String base, long version, String path) throws IOException;

    /** Deletes all rows of a table so that its location can be reused. */
    void delete(String base) throws IOException;

    /** Returns all rows of a table, including detached versions, in unsigned version order. */
    List<ManifestRow> list(String base) throws IOException;

    /** Returns the maximum number of tables in one {@link #putIfNotExists} call. */
    int maxTables();

    /** Releases the store's connections. */
    @Override
    void close();
}
