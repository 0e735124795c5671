/**
 * The implementation of the engine's snapshot SPI: location handling, store caching, version history, tags and expiry.
 */
@NullMarked
package org.tarndb.snapshots.provider;

import org.jspecify.annotations.NullMarked;
