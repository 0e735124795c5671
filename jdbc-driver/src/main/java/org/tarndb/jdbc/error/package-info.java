/** Translation of engine errors to {@link java.sql.SQLException}. */
@NullMarked
package org.tarndb.jdbc.error;

import org.jspecify.annotations.NullMarked;
