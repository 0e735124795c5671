/** The bundled extensions. They use the same interface as those of third parties, and no other package imports them. */
@NullMarked
package org.tarndb.planner.contrib;

import org.jspecify.annotations.NullMarked;
