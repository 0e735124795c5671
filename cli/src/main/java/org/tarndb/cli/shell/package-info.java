/** The SQL shell. It reaches the database only through JDBC, and uses the SQL lexer for splitting and highlighting. */
@NullMarked
package org.tarndb.cli.shell;

import org.jspecify.annotations.NullMarked;
