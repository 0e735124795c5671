package org.tarndb.snapshots.manifest;

import java.util.Map;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The kind of store that arbitrates a table's commits. It is recorded as a table property because a writer that
 * bypassed the manifest store would block all writers that use it.
 */
public enum CommitAuthority {
    /** The object store, by default. Not allowed for a table that uses a manifest store. */
    OBJECT_STORE("object_store"),
    /** The object store, by explicit request. The user is responsible for deleting any manifest store rows. */
    EXPLICIT_OBJECT_STORE("object_store"),
    /** A manifest store, which adopts versions that were committed without it. */
    MANIFEST_STORE("external");

    /** The table property. It omits the store's URL, which may contain secrets. */
    public static final String PROPERTY = "tarn.manifest-store";

    private final String propertyValue;

    CommitAuthority(String propertyValue) {
        this.propertyValue = propertyValue;
    }

    /** Throws OBJECT_NOT_IN_STATE if committing would bypass the table's manifest store. */
    public void checkCanCommit(String location, Map<String, String> properties) {
        if (this == OBJECT_STORE && MANIFEST_STORE.propertyValue.equals(properties.get(PROPERTY))) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE, "table at \"" + location + "\" requires a manifest store")
                    .withHint(
                            "Specify the manifest_store that the table was published with. If its rows were deleted, specify manifest_store = 'object_store'.");
        }
    }

    /** Returns whether this kind of store committed the version with these table properties. */
    public boolean matches(Map<String, String> properties) {
        return properties.getOrDefault(PROPERTY, OBJECT_STORE.propertyValue).equals(propertyValue);
    }

    /** Returns the table properties that record this authority. */
    public Map<String, String> properties() {
        return Map.of(PROPERTY, propertyValue);
    }
}
