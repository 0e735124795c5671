/**
 * Apache Iceberg (format version 2) integration: schemas, file statistics, and committing
 * {@code metadata/v{N}.metadata.json} through a {@link org.tarndb.snapshots.iceberg.MetadataLog}.
 */
@NullMarked
package org.tarndb.snapshots.iceberg;

import org.jspecify.annotations.NullMarked;
