/**
 * Conversion of ANTLR parse trees to syntax trees. {@link org.tarndb.parser.build.AstBuilder} is the entry point, and
 * each area of the grammar has its own builder. The builders also report errors that the grammar does not detect, such
 * as invalid escapes, out-of-range numbers and misplaced DEFAULT.
 */
@NullMarked
package org.tarndb.parser.build;

import org.jspecify.annotations.NullMarked;
