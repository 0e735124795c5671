/**
 * Sorted stores, which hold the rows of a table or the entries of an index as a log-structured merge tree (P. O'Neil et
 * al., Acta Informatica 33, 1996). The design is described in docs/internals/lsm-engine.md.
 */
@NullMarked
package org.tarndb.storage.store;

import org.jspecify.annotations.NullMarked;
