/** The result sets of {@link java.sql.DatabaseMetaData}, with the columns  that JDBC 4.3 specifies. */
@NullMarked
package org.tarndb.jdbc.metadata;

import org.jspecify.annotations.NullMarked;
