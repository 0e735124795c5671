/**
 * Compilation and evaluation of the SQL expressions stored in the catalog: check constraints, column defaults, index
 * expressions and index predicates.
 */
@NullMarked
package org.tarndb.planner.constraint;

import org.jspecify.annotations.NullMarked;
