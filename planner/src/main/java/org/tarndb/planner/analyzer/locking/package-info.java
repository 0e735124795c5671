/** Analysis and planning of {@code SELECT ... FOR UPDATE} and {@code FOR SHARE}. */
@NullMarked
package org.tarndb.planner.analyzer.locking;

import org.jspecify.annotations.NullMarked;
