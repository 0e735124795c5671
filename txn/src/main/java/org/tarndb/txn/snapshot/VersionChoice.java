package org.tarndb.txn.snapshot;

import java.time.Instant;

/** A selector for one version of a published table. */
public sealed interface VersionChoice {
    record Latest() implements VersionChoice {}

    record Number(long version) implements VersionChoice {}

    /** The latest version published at or before a time. */
    record At(Instant time) implements VersionChoice {}

    record Tag(String name) implements VersionChoice {}
}
