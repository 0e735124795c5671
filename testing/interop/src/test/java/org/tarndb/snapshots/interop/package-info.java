/** Tests that other Iceberg and Parquet implementations can read published tables. */
@NullMarked
package org.tarndb.snapshots.interop;

import org.jspecify.annotations.NullMarked;
