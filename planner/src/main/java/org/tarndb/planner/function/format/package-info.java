/** The templates of {@code to_char}, {@code to_number}, {@code to_date} and {@code to_timestamp}, in the C locale. */
@NullMarked
package org.tarndb.planner.function.format;

import org.jspecify.annotations.NullMarked;
