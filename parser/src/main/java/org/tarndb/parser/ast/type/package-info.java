/** Syntax-tree nodes for data type names. */
@NullMarked
package org.tarndb.parser.ast.type;

import org.jspecify.annotations.NullMarked;
