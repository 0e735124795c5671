/**
 * The database-wide policies of the LSM engine: memory budgets, dumps, the order of compactions and write throttling.
 * The design is described in docs/internals/lsm-engine.md.
 */
@NullMarked
package org.tarndb.storage.lsm;

import org.jspecify.annotations.NullMarked;
