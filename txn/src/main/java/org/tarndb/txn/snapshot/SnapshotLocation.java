package org.tarndb.txn.snapshot;

import java.util.Map;
import org.tarndb.storage.catalog.PublicationDef;

/**
 * The location of published tables.
 *
 * @param uri the URI or local path of a table, or of a directory that contains tables
 * @param options the store and layout options, keyed by lower-case name
 * @param isParent whether each table gets a subdirectory of {@code uri} even if only one table is published
 */
public record SnapshotLocation(String uri, Map<String, String> options, boolean isParent) {
    public SnapshotLocation {
        options = Map.copyOf(options);
    }

    public SnapshotLocation(String uri, Map<String, String> options) {
        this(uri, options, false);
    }

    /** Returns the destination of a publication. */
    public static SnapshotLocation of(PublicationDef publication) {
        return new SnapshotLocation(publication.location(), publication.options(), publication.isParent());
    }

    /** Returns only the URI, because the options may contain secrets. */
    @Override
    public String toString() {
        return uri;
    }
}
