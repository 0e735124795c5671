/** Analysis of INSERT, UPDATE, DELETE and MERGE. */
@NullMarked
package org.tarndb.planner.analyzer.dml;

import org.jspecify.annotations.NullMarked;
