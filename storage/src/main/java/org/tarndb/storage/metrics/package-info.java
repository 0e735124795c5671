/** The counters and gauges through which the components of a database report their activity. */
@NullMarked
package org.tarndb.storage.metrics;

import org.jspecify.annotations.NullMarked;
