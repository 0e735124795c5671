/**
 * Immutable database versions. Each commit derives a new version that shares all unmodified data with its predecessor.
 * The garbage collector reclaims versions that are no longer referenced.
 */
@NullMarked
package org.tarndb.storage.version;

import org.jspecify.annotations.NullMarked;
