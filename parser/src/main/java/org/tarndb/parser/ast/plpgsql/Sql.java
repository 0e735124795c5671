package org.tarndb.parser.ast.plpgsql;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.Statement;

/**
 * An SQL statement in PL/pgSQL. An expression is represented by a SELECT.
 *
 * @param statement the syntax tree, or null if the text uses an unsupported feature and fails when it is executed
 * @param names the distinct dotted names and {@code $n} parameters in the text, any of which may denote a variable
 */
public record Sql(String text, @Nullable Statement statement, List<List<String>> names) {}
