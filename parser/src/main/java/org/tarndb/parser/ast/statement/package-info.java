/** Syntax-tree nodes for DML, DDL, transaction control and utility statements. */
@NullMarked
package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.NullMarked;
