package org.tarndb.storage.run;

/**
 * The metadata by which a manifest identifies a run.
 *
 * @param fingerprint the footer checksum, which covers the index checksum and therefore every block checksum
 */
public record RunSummary(long entries, long sizeBytes, int fingerprint) {}
