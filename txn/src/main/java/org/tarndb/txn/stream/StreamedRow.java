package org.tarndb.txn.stream;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.LargeValue;

/**
 * An encoded row with the source of its large values.
 *
 * @param values returns a value with its bytes, or null if they were not recorded
 */
@SuppressWarnings("ArrayRecordComponent") // Rows are never compared.
record StreamedRow(byte[] bytes, Function<LargeValue, @Nullable LargeValue> values) {}
