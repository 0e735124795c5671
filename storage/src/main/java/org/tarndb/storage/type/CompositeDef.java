package org.tarndb.storage.type;

import java.util.List;
import org.tarndb.storage.format.Stored;

/**
 * The definition of a named row type: a composite type, or the row type of a table or view.
 *
 * @param id the ID of the catalog object that defines the type
 * @param kind the name of that object's kind
 * @param droppedNumbers the ascending numbers of the dropped fields. Stored values identify a field by its number,
 *     so adding or dropping a field does not rewrite them.
 */
public record CompositeDef(
        @Stored(1) long id,
        @Stored(2) String kind,
        @Stored(3) String schema,
        @Stored(4) String name,
        @Stored(5) List<SqlType.Field> fields,
        @Stored(6) List<Integer> droppedNumbers) {
    public CompositeDef {
        fields = List.copyOf(fields);
        droppedNumbers = List.copyOf(droppedNumbers);
    }

    /** Returns the 1-based number of the field at a zero-based position. */
    public int numberOf(int position) {
        int number = position + 1;
        for (int dropped : droppedNumbers) {
            number += dropped <= number ? 1 : 0;
        }
        return number;
    }

    /** Returns the zero-based position of the field with a number, or -1. */
    public int positionOf(int number) {
        int position = number - 1;
        for (int dropped : droppedNumbers) {
            if (dropped == number) {
                return -1;
            }
            position -= dropped < number ? 1 : 0;
        }
        return position < fields.size() ? position : -1;
    }
}
