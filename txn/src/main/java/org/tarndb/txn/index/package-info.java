/** Bulk loading of index entries and duplicate detection, shared by DDL, online builds, commits and recovery. */
@NullMarked
package org.tarndb.txn.index;

import org.jspecify.annotations.NullMarked;
