package org.tarndb.shaded;

import java.util.List;
import org.tarndb.jdbc.TarnDriver;
import org.tarndb.planner.registry.DatabaseRegistry;

/**
 * A list of classes that speeds up the minimization of the jar. The shade plugin traverses all dependencies once for
 * each class of Tarn that this module does not reach, which would take a minute.
 */
final class EntryPoints {
    static final List<Class<?>> CLASSES = List.of(TarnDriver.class, DatabaseRegistry.class);

    private EntryPoints() {}
}
