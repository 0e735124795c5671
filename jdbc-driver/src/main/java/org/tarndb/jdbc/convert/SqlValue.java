package org.tarndb.jdbc.convert;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.SqlType;

/**
 * A typed SQL value.
 *
 * @param value the value in the type's internal representation, or null for SQL NULL
 */
public record SqlValue(SqlType type, @Nullable Object value) {}
