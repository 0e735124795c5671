/**
 * The write-ahead log, which stores opaque records in commit sequence number (CSN) order.
 *
 * <p>{@link Journal} is the interface, which a replicated log could also implement. {@link FileJournal} writes local
 * segment files on a dedicated thread, and {@link JournalReader} reads them during recovery.
 */
@NullMarked
package org.tarndb.storage.journal;

import org.jspecify.annotations.NullMarked;
