/** JMH benchmarks. Where possible, each measures another implementation in the same run as a baseline. */
@NullMarked
package org.tarndb.benchmarks;

import org.jspecify.annotations.NullMarked;
