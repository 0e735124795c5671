/**
 * A persistent (copy-on-write) in-memory B+tree with unsigned byte-string keys.
 *
 * <p>All entries are in leaves at the same depth. Inner nodes store subtree counts, which makes rank and range-count
 * queries logarithmic. A node is mutable only until the {@link TreeEditor} that created it builds a tree, so trees can
 * share nodes and be read without locks.
 */
@NullMarked
package org.tarndb.storage.tree;

import org.jspecify.annotations.NullMarked;
