/** The soak test, which checks that a long run with kills loses no data and leaks no resources. */
@NullMarked
package org.tarndb.benchmarks.soak;

import org.jspecify.annotations.NullMarked;
