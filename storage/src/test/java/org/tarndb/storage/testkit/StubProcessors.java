package org.tarndb.storage.testkit;

import org.tarndb.storage.env.Processors;

/** A configurable {@link Processors} stub that initially reports two fully loaded CPUs. Not thread-safe. */
public final class StubProcessors implements Processors {
    public int count = 2;
    public double load = 1;

    @Override
    public int count() {
        return count;
    }

    @Override
    public double load() {
        return load;
    }
}
