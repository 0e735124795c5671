/**
 * The SQL parser. {@link org.tarndb.parser.SqlParser} is the entry point.
 *
 * <p>The {@code ast} packages define the syntax tree, {@code print} converts it back to SQL, and {@code script} has
 * lexical tools for shells. Users of these APIs do not depend on ANTLR.
 */
@NullMarked
package org.tarndb.parser;

import org.jspecify.annotations.NullMarked;
