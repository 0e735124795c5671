package org.tarndb.parser.ast;

/** An immutable syntax-tree node. */
public interface Node {

    /** Returns the position of the node's first character in the parsed text. */
    Position position();
}
