package org.tarndb.parser.ast.plpgsql;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.type.TypeName;

/** An item of a DECLARE section. */
public sealed interface Declaration {
    Identifier name();

    /** The way in which a declaration specifies a type. */
    enum TypeSource {
        NAME,
        /** {@code variable%TYPE} or {@code table.column%TYPE}. */
        TYPE,
        ROWTYPE
    }

    /** A variable, or a parameter of a cursor. */
    record Variable(
            Identifier name,
            TypeName type,
            TypeSource source,
            boolean constant,
            boolean notNull,
            @Nullable Sql value) implements Declaration {}

    /** {@code name ALIAS FOR target}. */
    record Alias(Identifier name, QualifiedName target) implements Declaration {}

    /** A bound cursor. */
    record Cursor(Identifier name, boolean noScroll, List<Variable> parameters, Sql query) implements Declaration {}
}
