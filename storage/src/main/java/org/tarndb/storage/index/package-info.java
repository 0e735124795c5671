/** Index methods, and the operator classes that define the keys of inverted indexes. */
@NullMarked
package org.tarndb.storage.index;

import org.jspecify.annotations.NullMarked;
