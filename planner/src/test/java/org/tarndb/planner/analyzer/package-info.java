/** Tests of name and type resolution. */
@NullMarked
package org.tarndb.planner.analyzer;

import org.jspecify.annotations.NullMarked;
