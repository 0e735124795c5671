/**
 * An object store for Amazon S3 and compatible services, opened by
 * {@link org.tarndb.snapshots.s3.S3ObjectStoreProvider}. It maintains three invariants:
 *
 * <ul>
 *   <li>A conditional write whose response is lost is never retried automatically (see "Conditional writes" in the S3
 *       user guide).
 *   <li>Every upload carries a checksum that the server verifies.
 *   <li>An object is reported as missing only if the server says so.
 * </ul>
 */
@NullMarked
package org.tarndb.snapshots.s3;

import org.jspecify.annotations.NullMarked;
