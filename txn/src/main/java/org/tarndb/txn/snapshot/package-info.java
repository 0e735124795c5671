/**
 * The service provider interface for table snapshots. The optional {@code tarn-snapshots} module implements it and is
 * discovered with {@link java.util.ServiceLoader}, so the engine does not depend on Parquet or Iceberg.
 */
@NullMarked
package org.tarndb.txn.snapshot;

import org.jspecify.annotations.NullMarked;
