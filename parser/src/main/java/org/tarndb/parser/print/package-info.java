/**
 * Conversion of expressions, queries and DML statements back to SQL. Parsing the output of {@link
 * org.tarndb.parser.print.SqlPrinter} yields the original tree, apart from positions.
 */
@NullMarked
package org.tarndb.parser.print;

import org.jspecify.annotations.NullMarked;
