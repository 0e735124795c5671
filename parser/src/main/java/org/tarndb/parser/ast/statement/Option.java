package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.DefaultValue;
import org.tarndb.parser.ast.expression.Expression;

/** A {@code name = value} entry of an option list. An identifier used as the value is parsed as a column reference. */
public record Option(Identifier name, Expression value, Position position) implements Node {
    /** The name of the table option that stands for the keyword UNLOGGED. No identifier can be empty. */
    public static final String UNLOGGED = "";

    /** Returns an entry of RESET. Its value is a DEFAULT that does not appear in the text. */
    public static Option reset(Option entry) {
        return new Option(entry.name, new DefaultValue(Position.NONE), entry.position);
    }

    /** Returns whether this is an entry of RESET. Only Tarn's own options also accept {@code name = DEFAULT}. */
    public boolean isReset() {
        return value instanceof DefaultValue && value.position().equals(Position.NONE);
    }
}
