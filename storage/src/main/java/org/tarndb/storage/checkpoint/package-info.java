/**
 * Checkpoints and the layout of the database directory.
 *
 * <p>A checkpoint stores a confirmed database version as one sorted run per tree, plus a manifest that lists the runs.
 * The manifest is renamed into place last, so a crash leaves either the old or the new checkpoint intact.
 */
@NullMarked
package org.tarndb.storage.checkpoint;

import org.jspecify.annotations.NullMarked;
