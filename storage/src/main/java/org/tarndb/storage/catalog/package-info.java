/**
 * Immutable schema objects that reference each other by ID. The catalog is part of a database version, so schema
 * changes commit and roll back with their transaction.
 */
@NullMarked
package org.tarndb.storage.catalog;

import org.jspecify.annotations.NullMarked;
