package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** {@code CREATE TYPE name AS ENUM (labels)}. */
public record CreateEnum(QualifiedName name, List<String> labels, Position position) implements Statement {
    public CreateEnum {
        labels = List.copyOf(labels);
    }
}
