/** Tests of the binder. */
@NullMarked
package org.tarndb.planner.analyzer;

import org.jspecify.annotations.NullMarked;
