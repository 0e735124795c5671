/**
 * A read-only Iceberg catalog of published tables, for Apache Spark and other users of the Iceberg library.
 *
 * <p>Spark's Iceberg runtime relocates Avro, Parquet, Jackson and Caffeine. The code reachable from this package must
 * therefore not call an Iceberg method with one of their types in its signature.
 */
@NullMarked
package org.tarndb.snapshots.catalog;

import org.jspecify.annotations.NullMarked;
