/** The activity counters of a database and of its tables and indexes. */
@NullMarked
package org.tarndb.txn.activity;

import org.jspecify.annotations.NullMarked;
