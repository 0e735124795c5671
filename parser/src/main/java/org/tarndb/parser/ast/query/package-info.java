/** Syntax-tree nodes for queries, their clauses and table references. */
@NullMarked
package org.tarndb.parser.ast.query;

import org.jspecify.annotations.NullMarked;
