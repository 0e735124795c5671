package org.tarndb.snapshots.schema;

import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The mapping from column IDs to Iceberg field IDs. Immutable.
 *
 * <p>Each column has a slot of several consecutive field IDs. A type change that Iceberg cannot treat as widening
 * switches to another of them, so readers see a new field.
 *
 * <p>Column IDs survive renames and are never reused, so the slot is normally the column ID. After a takeover, the new
 * owner's column IDs are unrelated to the fields of earlier snapshots and need an explicit mapping.
 *
 * @param offset the number that is added to the ID of a column that is not in {@code slots}
 * @param slots the slots of the columns that continue an earlier owner's field, by column ID
 */
public record FieldIds(int offset, Map<Integer, Integer> slots) {
    /** The mapping of a table that was never taken over. */
    public static final FieldIds INITIAL = new FieldIds(0, Map.of());

    /** The hidden key of a table without a primary key. */
    static final int ROW_ID = 1;

    private static final int FIRST = 8;
    private static final int IDS_PER_COLUMN = 4;
    private static final int FORMATTED_OFFSET = 2;

    public FieldIds {
        slots = Map.copyOf(slots);
    }

    /** Returns a mapping that assigns only field IDs above {@code lastFieldId}. */
    public static FieldIds after(int lastFieldId) {
        return new FieldIds(slotOf(lastFieldId) + 1, Map.of());
    }

    /** Returns a mapping in which a column continues a field, or this mapping if their representations differ. */
    public FieldIds with(int columnId, FileType type, int fieldId) {
        if (fieldId < FIRST || inSlot(slotOf(fieldId), type) != fieldId) {
            return this;
        }
        Map<Integer, Integer> changed = new TreeMap<>(slots);
        changed.put(columnId, slotOf(fieldId));
        return new FieldIds(offset, changed);
    }

    int ofValue(int columnId, FileType type) {
        return inSlot(slots.getOrDefault(columnId, Math.addExact(columnId, offset)), type);
    }

    /** Returns the highest field ID reserved for columns up to {@code lastColumnId}. */
    int last(int lastColumnId) {
        return inSlot(Math.addExact(lastColumnId + 1, offset), FileType.INSTANT) - 1;
    }

    static boolean belongToSameColumn(int id, int other) {
        return id >= FIRST && other >= FIRST && slotOf(id) == slotOf(other);
    }

    private static int slotOf(int fieldId) {
        return (fieldId - FIRST) / IDS_PER_COLUMN;
    }

    private static int inSlot(int slot, FileType type) {
        int id = Math.addExact(FIRST, Math.multiplyExact(slot, IDS_PER_COLUMN));
        return type == FileType.FORMATTED ? id + FORMATTED_OFFSET : id;
    }

    /** Returns the offset followed by the {@code column=slot} pairs, separated by commas. */
    public String format() {
        StringJoiner text = new StringJoiner(",").add(String.valueOf(offset));
        new TreeMap<>(slots).forEach((column, slot) -> text.add(column + "=" + slot));
        return text.toString();
    }

    /** Parses the result of {@link #format}. Throws SNAPSHOT_CORRUPTED if the text is invalid. */
    public static FieldIds parse(String text) {
        try {
            String[] parts = text.split("[,=]", -1);
            Map<Integer, Integer> slots = new TreeMap<>();
            for (int i = 1; i < parts.length; i += 2) {
                slots.put(Integer.parseInt(parts[i]), Integer.parseInt(parts[i + 1]));
            }
            return new FieldIds(Integer.parseInt(parts[0]), slots);
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            throw new TarnException(ErrorCode.SNAPSHOT_CORRUPTED, "invalid field ID mapping \"" + text + "\"", e);
        }
    }
}
