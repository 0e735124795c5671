/** A self-verifying JDBC write workload on TPC-H orders, shared by the demo and the benchmarks. */
@NullMarked
package org.tarndb.cli.workload;

import org.jspecify.annotations.NullMarked;
