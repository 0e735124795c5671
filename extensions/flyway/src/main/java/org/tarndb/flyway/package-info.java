/** The Flyway database plugin. */
@NullMarked
package org.tarndb.flyway;

import org.jspecify.annotations.NullMarked;
