/** The import of a whole H2, SQLite or PostgreSQL database. Only {@link org.tarndb.importer.TarnImport} is public. */
@NullMarked
package org.tarndb.importer;

import org.jspecify.annotations.NullMarked;
