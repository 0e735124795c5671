package org.tarndb.txn.snapshot;

import java.time.Instant;

/** A selector for one version of a published table. */
public sealed interface VersionSelector {
    record Latest() implements VersionSelector {}

    record Number(long version) implements VersionSelector {}

    /** The latest version published at or before a time. */
    record At(Instant time) implements VersionSelector {}

    record Tag(String name) implements VersionSelector {}
}
