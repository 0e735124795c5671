/**
 * Publishes tables as Lance datasets. The Lance library writes data files and manifests, and commits them through
 * {@link org.tarndb.snapshots.lance.ManifestLogNamespace} to Tarn's manifest protocol.
 *
 * <p>Lance 7.0.0 treats every error from an external manifest store as a conflict: it deletes its staged manifest and
 * retries. Therefore a manifest row never refers to Lance's staged copy, and a namespace rejects all commits after one
 * with an unknown outcome.
 */
@NullMarked
package org.tarndb.snapshots.lance;

import org.jspecify.annotations.NullMarked;
