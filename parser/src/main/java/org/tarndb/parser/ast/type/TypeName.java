package org.tarndb.parser.ast.type;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/**
 * A data type name. The parser does not check that the type exists.
 *
 * @param name the name; standard spellings are replaced with PostgreSQL's internal names, so INTEGER becomes int4
 * @param modifiers the length, or the precision and scale
 * @param interval the fields of an INTERVAL type, or null
 * @param array whether the type is an array of the named type
 * @param collation the collation that a column of this type is declared with, or null
 * @param dimensions the number of array dimensions that a column of this type is declared with, or 0
 */
public record TypeName(
        QualifiedName name,
        List<Integer> modifiers,
        @Nullable IntervalQualifier interval,
        boolean array,
        @Nullable QualifiedName collation,
        int dimensions,
        Position position)
        implements Node {
    public TypeName {
        modifiers = List.copyOf(modifiers);
    }

    public TypeName(
            QualifiedName name,
            List<Integer> modifiers,
            @Nullable IntervalQualifier interval,
            boolean array,
            Position position) {
        this(name, modifiers, interval, array, null, 0, position);
    }

    /** Creates the name of a built-in type without modifiers. */
    public static TypeName of(String name, Position position) {
        return new TypeName(QualifiedName.of(new Identifier(name, false, position)), List.of(), null, false, position);
    }

    /** Returns the name with any interval fields, such as {@code int4} or {@code interval day to second}. */
    public String builtinName() {
        return interval == null
                ? name.toString()
                : name + " " + interval.toString().toLowerCase(Locale.ROOT);
    }
}
