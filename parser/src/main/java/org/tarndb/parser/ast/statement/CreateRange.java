package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.type.TypeName;

/** {@code CREATE TYPE name AS RANGE (attribute = value, ...)}. */
public record CreateRange(QualifiedName name, List<Attribute> attributes, Position position) implements Statement {
    /** @param value a type, or the name of another object in the same syntax */
    public record Attribute(Identifier name, TypeName value) {}
}
