package org.tarndb.storage.codec;

import org.tarndb.storage.type.SqlType;

/**
 * The type and sort order of one key column.
 *
 * @param nullable whether the encoding starts with a NULL marker byte
 */
public record KeyPart(SqlType type, boolean nullable, boolean descending, boolean nullsFirst) {}
