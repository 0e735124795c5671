/** The settings of a session: its configuration parameters, its users and the modes of its transactions. */
@NullMarked
package org.tarndb.planner.settings;

import org.jspecify.annotations.NullMarked;
