/**
 * Checkpoints and the layout of the database directory.
 *
 * <p>A checkpoint is a manifest that lists the runs of a confirmed database version. The manifest is renamed into place
 * after the runs are durable, so a crash leaves either the old or the new checkpoint intact.
 */
@NullMarked
package org.tarndb.storage.checkpoint;

import org.jspecify.annotations.NullMarked;
