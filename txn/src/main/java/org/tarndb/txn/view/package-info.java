/** Write sets, and the read views that merge them with a database version. */
@NullMarked
package org.tarndb.txn.view;

import org.jspecify.annotations.NullMarked;
