/**
 * The ANTLR-generated lexer and parser, with hand-written support for nested comments, parenthesized queries and the
 * nesting limit.
 */
@NullMarked
package org.tarndb.parser.grammar;

import org.jspecify.annotations.NullMarked;
