/**
 * The plugin interface for table formats other than Iceberg. All formats share the same object stores and manifest
 * protocol.
 */
@NullMarked
package org.tarndb.snapshots.format;

import org.jspecify.annotations.NullMarked;
