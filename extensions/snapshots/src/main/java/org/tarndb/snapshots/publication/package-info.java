/**
 * Scheduling and monitoring of publications. Each publication has a thread that periodically publishes the latest
 * confirmed version and applies the retention policy. No latch or lock is held during store requests, so an
 * unresponsive store delays only its own publication.
 */
@NullMarked
package org.tarndb.snapshots.publication;

import org.jspecify.annotations.NullMarked;
