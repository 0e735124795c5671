package org.tarndb.snapshots.format;

import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import org.tarndb.snapshots.manifest.ManifestNaming;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.snapshot.PublishedTable;

/** A table format plugin, discovered with {@link java.util.ServiceLoader}. Implementations must be thread-safe. */
public interface TableFormat {
    /** The name of the built-in format. */
    String ICEBERG = "iceberg";

    /** Returns the lower-case value of the {@code format} option that selects this format. */
    String name();

    /** Returns the naming scheme of the format's manifests. */
    ManifestNaming naming();

    /**
     * Publishes all rows of a table as a new version, which is durable on return.
     *
     * @throws org.tarndb.storage.error.TarnException OBJECT_NOT_IN_STATE if the location belongs to another table;
     *     PUBLICATION_OUTDATED; PUBLICATION_CONFLICT; PUBLICATION_OUTCOME_UNKNOWN; a store error; or the cancellation
     *     reason, in which case nothing was published
     */
    PublishedTable publish(TableExport export);

    /**
     * Returns the plugin with the specified lower-case name.
     *
     * @throws TarnException FEATURE_NOT_SUPPORTED if it is not on the class path
     */
    static TableFormat find(String name) {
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
