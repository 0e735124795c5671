/**
 * SQL types, values and casts. The engine holds values in the following <em>internal form</em>, with null for NULL:
 *
 * <ul>
 *   <li>{@code Long}: integers, DATE (epoch day), TIME (nanosecond of the day), TIMESTAMP (epoch microsecond) and
 *       intervals (months or microseconds)
 *   <li>{@code Double}: REAL and DOUBLE PRECISION
 *   <li>{@code OffsetDateTime}: TIMESTAMP WITH TIME ZONE
 *   <li>{@code Boolean}, {@code BigDecimal}, {@code String}, {@code byte[]} and {@code UUID}: the corresponding SQL
 *       types
 * </ul>
 */
@NullMarked
package org.tarndb.storage.type;

import org.jspecify.annotations.NullMarked;
