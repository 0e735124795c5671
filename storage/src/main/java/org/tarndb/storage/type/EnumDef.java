package org.tarndb.storage.type;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.Stored;

/**
 * The definition of an enum type. Rows and indexes store a label's key, so adding or renaming a label does not rewrite
 * them.
 *
 * @param id the object ID, which identifies the type across renames
 * @param labels the labels in sort order
 * @param keys the ascending keys of the labels, with gaps for labels that are added later
 */
public record EnumDef(
        @Stored(1) long id,
        @Stored(2) String schema,
        @Stored(3) String name,
        @Stored(4) List<String> labels,
        @Stored(5) List<Long> keys) {
    /** The initial distance between keys. It allows 32,767 labels and 48 insertions at the same position. */
    public static final long KEY_SPACING = 1L << 48;

    private static final int MAX_LABEL_BYTES = 63;

    public EnumDef {
        labels = List.copyOf(labels);
        keys = List.copyOf(keys);
    }

    /** Creates a definition with evenly spaced keys. */
    public static EnumDef of(long id, String schema, String name, List<String> labels) {
        EnumDef definition = new EnumDef(id, schema, name, List.of(), List.of());
        for (String label : labels) {
            definition = definition.withLabel(definition.labels.size(), label);
        }
        return definition;
    }

    public EnumDef withName(String newSchema, String newName) {
        return new EnumDef(id, newSchema, newName, labels, keys);
    }

    /**
     * Returns a copy with a label inserted at a zero-based position.
     *
     * @throws TarnException DUPLICATE_OBJECT or INVALID_NAME for an unusable label; LIMIT_EXCEEDED if no key is free
     */
    public EnumDef withLabel(int position, String label) {
        List<String> newLabels = new ArrayList<>(labels);
        newLabels.add(position, checkNewLabel(label));
        List<Long> newKeys = new ArrayList<>(keys);
        newKeys.add(position, keys.isEmpty() ? 0 : freeKey(position));
        return new EnumDef(id, schema, name, newLabels, newKeys);
    }

    private long freeKey(int position) {
        long low = position > 0 ? keys.get(position - 1) : keys.get(0) - 2 * KEY_SPACING;
        long high = position < keys.size() ? keys.get(position) : low + 2 * KEY_SPACING;
        if (high <= low + 1) {
            throw new TarnException(
                            ErrorCode.LIMIT_EXCEEDED,
                            "cannot add another label at this position of enum \"" + name + "\"")
                    .withHint("Create a new type and convert the columns to it.");
        }
        return low + (high - low) / 2;
    }

    public EnumDef withRenamedLabel(String oldLabel, String newLabel) {
        List<String> newLabels = new ArrayList<>(labels);
        newLabels.set(positionOf(oldLabel), checkNewLabel(newLabel));
        return new EnumDef(id, schema, name, newLabels, keys);
    }

    /** Returns the zero-based position of a label, or throws INVALID_PARAMETER_VALUE. */
    public int positionOf(String label) {
        int position = labels.indexOf(label);
        if (position < 0) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE, Casts.quote(label) + " is not an existing enum label");
        }
        return position;
    }

    private String checkNewLabel(String label) {
        if (Utf8.encode(label).length > MAX_LABEL_BYTES) {
            throw new TarnException(ErrorCode.INVALID_NAME, "invalid enum label " + Casts.quote(label))
                    .withDetail("Labels must be " + MAX_LABEL_BYTES + " bytes or less.");
        }
        if (labels.contains(label)) {
            throw new TarnException(ErrorCode.DUPLICATE_OBJECT, "enum label \"" + label + "\" already exists");
        }
        return label;
    }

    /** Returns whether this version of a type gives a label of another version to a different key. */
    public boolean reusesLabelOf(EnumDef earlier) {
        for (int i = 0; i < earlier.labels.size(); i++) {
            int position = labels.indexOf(earlier.labels.get(i));
            if (position >= 0 && !keys.get(position).equals(earlier.keys.get(i))) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether this version of a type has every label of another version, with the same key. */
    public boolean includes(EnumDef earlier) {
        for (int i = 0; i < earlier.labels.size(); i++) {
            int position = Collections.binarySearch(keys, earlier.keys.get(i));
            if (position < 0 || !labels.get(position).equals(earlier.labels.get(i))) {
                return false;
            }
        }
        return true;
    }
}
