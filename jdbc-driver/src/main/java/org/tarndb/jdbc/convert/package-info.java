/**
 * Conversions between Java objects and SQL values, following JDBC 4.3, appendix B.
 * {@link org.tarndb.jdbc.convert.ColumnReader} converts results and {@link org.tarndb.jdbc.convert.JavaValues} converts
 * parameters. Numeric overflow is always an error.
 */
@NullMarked
package org.tarndb.jdbc.convert;

import org.jspecify.annotations.NullMarked;
