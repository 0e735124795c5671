package org.tarndb.shaded;

import java.util.List;
import org.tarndb.jdbc.TarnDriver;
import org.tarndb.planner.session.DatabaseRegistry;

/**
 * References that reach most of Tarn. For each class that this module does not reach, the shade plugin traverses all
 * dependencies again, which would take a minute.
 */
final class EntryPoints {
    static final List<Class<?>> CLASSES = List.of(TarnDriver.class, DatabaseRegistry.class);

    private EntryPoints() {}
}
