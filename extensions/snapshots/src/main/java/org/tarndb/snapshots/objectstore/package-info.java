/**
 * The object store abstraction and its local implementation. Callers must not rely on rename, append or listing order,
 * and must expect that a response can be lost after the request took effect.
 */
@NullMarked
package org.tarndb.snapshots.objectstore;

import org.jspecify.annotations.NullMarked;
