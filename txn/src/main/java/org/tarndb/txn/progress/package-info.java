/** Progress measurement shared by index builds and publications. */
@NullMarked
package org.tarndb.txn.progress;

import org.jspecify.annotations.NullMarked;
