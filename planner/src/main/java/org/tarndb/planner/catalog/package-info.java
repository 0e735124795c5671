/** Tarn's catalog in PostgreSQL's terms: the model behind the views and functions of {@code pg_catalog}. */
@NullMarked
package org.tarndb.planner.catalog;

import org.jspecify.annotations.NullMarked;
