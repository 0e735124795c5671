/** The Micrometer binding of the database metrics. */
@NullMarked
package org.tarndb.micrometer;

import org.jspecify.annotations.NullMarked;
