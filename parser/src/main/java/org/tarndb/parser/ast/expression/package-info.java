/** Syntax-tree nodes for value expressions, predicates and windows. */
@NullMarked
package org.tarndb.parser.ast.expression;

import org.jspecify.annotations.NullMarked;
