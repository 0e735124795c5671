/** The offline integrity check behind {@code tarn check}. Unlike recovery, it continues after finding corruption. */
@NullMarked
package org.tarndb.txn.check;

import org.jspecify.annotations.NullMarked;
