/** The {@code tarn demo snapshots} command: two processes publish the same tables while one of them keeps crashing. */
@NullMarked
package org.tarndb.cli.snapshots;

import org.jspecify.annotations.NullMarked;
