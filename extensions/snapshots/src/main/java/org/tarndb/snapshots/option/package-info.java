/** Option parsing shared by object stores and manifest stores. */
@NullMarked
package org.tarndb.snapshots.option;

import org.jspecify.annotations.NullMarked;
