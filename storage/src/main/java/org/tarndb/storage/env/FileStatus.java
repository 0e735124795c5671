package org.tarndb.storage.env;

import java.time.Instant;

/**
 * The attributes of a file or directory.
 *
 * @param modified the last modification time according to the file system's clock
 */
public record FileStatus(boolean directory, long sizeBytes, Instant modified) {}
