package org.tarndb.parser.ast.statement;

import org.tarndb.parser.ast.Node;

/** A SQL statement. The interface is not sealed because queries are in another package. */
public interface Statement extends Node {}
