/** The upgrade of data whose catalog has version 7. No other package imports it. See docs/internals/file-format.md. */
@NullMarked
package org.tarndb.planner.upgrade;

import org.jspecify.annotations.NullMarked;
