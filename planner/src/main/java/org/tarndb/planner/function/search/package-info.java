/** Full-text search: the parser, dictionaries and configurations, and matching, ranking and highlighting. */
@NullMarked
package org.tarndb.planner.function.search;

import org.jspecify.annotations.NullMarked;
