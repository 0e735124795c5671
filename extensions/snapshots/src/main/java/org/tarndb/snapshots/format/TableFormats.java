package org.tarndb.snapshots.format;

import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Finds the formats on the class path. */
public final class TableFormats {
    /** The name of the built-in format. */
    public static final String ICEBERG = "iceberg";

    private TableFormats() {}

    /**
     * Returns the plugin with the specified lower-case name.
     *
     * @throws TarnException FEATURE_NOT_SUPPORTED if it is not on the class path
     */
    public static TableFormat find(String name) {
        Set<String> known = new TreeSet<>(Set.of(ICEBERG));
        for (TableFormat format : ServiceLoader.load(TableFormat.class, TableFormat.class.getClassLoader())) {
            if (format.name().equals(name)) {
                return format;
            }
            known.add(format.name());
        }
        throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "table format \"" + name + "\" is not available")
                .withDetail("Available formats: " + known + ".")
                .withHint("Add the format's module to the class path, for example org.tarndb:tarn-snapshots-lance.");
    }
}
