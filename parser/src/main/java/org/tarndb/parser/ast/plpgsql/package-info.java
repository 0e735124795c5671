/** The syntax tree of PL/pgSQL. */
@NullMarked
package org.tarndb.parser.ast.plpgsql;

import org.jspecify.annotations.NullMarked;
