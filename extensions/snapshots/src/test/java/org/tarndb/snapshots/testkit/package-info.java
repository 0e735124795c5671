/** Test support shared by all store modules: contract and protocol suites, in-memory stores and fault injection. */
@NullMarked
package org.tarndb.snapshots.testkit;

import org.jspecify.annotations.NullMarked;
