/** The {@code tarn demo snapshots} command: a process keeps crashing while it publishes tables. */
@NullMarked
package org.tarndb.cli.snapshots;

import org.jspecify.annotations.NullMarked;
