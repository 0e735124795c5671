/** Consistency checks for the rows, indexes and foreign keys of a database version. */
@NullMarked
package org.tarndb.storage.check;

import org.jspecify.annotations.NullMarked;
