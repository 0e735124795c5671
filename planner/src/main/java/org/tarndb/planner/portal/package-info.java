/** The portals and cursors of a session. */
@NullMarked
package org.tarndb.planner.portal;

import org.jspecify.annotations.NullMarked;
