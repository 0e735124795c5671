/**
 * Abstractions for files, time, blocking, threads and randomness. The engine uses these services only through this
 * package, so tests can inject faults and replay a thread schedule from a seed.
 */
@NullMarked
package org.tarndb.storage.env;

import org.jspecify.annotations.NullMarked;
