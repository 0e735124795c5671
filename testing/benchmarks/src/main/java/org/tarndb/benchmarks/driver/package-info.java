/** The workload driver, which measures write latency during long operations on Tarn and other databases. */
@NullMarked
package org.tarndb.benchmarks.driver;

import org.jspecify.annotations.NullMarked;
