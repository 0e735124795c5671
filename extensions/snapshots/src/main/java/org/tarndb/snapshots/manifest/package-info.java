/**
 * The external manifest commit protocol. A table is a sequence of versions, each described by one opaque manifest. A
 * strongly consistent {@link org.tarndb.snapshots.manifest.ExternalManifestStore} selects one writer per version, and
 * the object store holds the manifests.
 *
 * <p>The protocol is based on Lance's {@code ExternalManifestStore}. See docs/internals/manifest-protocol.md for the
 * design and the differences.
 */
@NullMarked
package org.tarndb.snapshots.manifest;

import org.jspecify.annotations.NullMarked;
