package org.tarndb.storage.journal;

import java.nio.file.Path;
import java.util.UUID;

/**
 * The location of a database's journal.
 *
 * @param directory the existing directory of the segments
 * @param watermark the file that records the durable end of the journal; kept outside the directory, so that it is not
 *     deleted or replaced along with the segments
 */
public record JournalFiles(Path directory, Path watermark, UUID databaseId) {}
