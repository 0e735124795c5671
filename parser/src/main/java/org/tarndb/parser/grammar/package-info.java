/**
 * The ANTLR-generated lexer and parser, with hand-written support for nested comments, dollar quoting, operator names,
 * parenthesized queries, and the limits on nesting and parsing time.
 */
@NullMarked
package org.tarndb.parser.grammar;

import org.jspecify.annotations.NullMarked;
