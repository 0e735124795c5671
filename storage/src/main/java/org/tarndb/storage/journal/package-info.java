/**
 * The write-ahead log, which stores opaque records in commit sequence number (CSN) order.
 *
 * <p>{@link Journal} is the interface, which the replicated log also implements. {@link FileJournal} writes local
 * segment files, and {@link JournalReader} reads them during recovery.
 */
@NullMarked
package org.tarndb.storage.journal;

import org.jspecify.annotations.NullMarked;
