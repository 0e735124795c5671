/** Workloads that run through JDBC on Tarn and on other embedded databases, each in a JVM with default options. */
@NullMarked
package org.tarndb.benchmarks.compare;

import org.jspecify.annotations.NullMarked;
