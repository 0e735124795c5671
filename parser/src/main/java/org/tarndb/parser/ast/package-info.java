/**
 * The SQL syntax tree. Nodes are immutable records that carry their {@link org.tarndb.parser.ast.Position}.
 *
 * <p>The tree reflects the source text with synonyms and redundant parentheses removed. Names are not resolved and
 * types are not checked. An omitted clause is a null component or an empty list; lists are never null.
 *
 * <p>The {@code statement}, {@code query} and {@code expression} subpackages depend on each other because the SQL
 * grammar is mutually recursive.
 */
@NullMarked
package org.tarndb.parser.ast;

import org.jspecify.annotations.NullMarked;
