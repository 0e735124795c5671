/** The opening and sharing of databases, and the entry point of the JDBC driver. */
@NullMarked
package org.tarndb.planner.registry;

import org.jspecify.annotations.NullMarked;
