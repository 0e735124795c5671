/** The rules for what a user who is not an administrator may run, and may learn from errors. */
@NullMarked
package org.tarndb.planner.security;

import org.jspecify.annotations.NullMarked;
