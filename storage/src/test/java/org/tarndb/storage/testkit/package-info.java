/** Test support shared by all modules: deterministic scheduling, interleaving exploration and architecture rules. */
@NullMarked
package org.tarndb.storage.testkit;

import org.jspecify.annotations.NullMarked;
