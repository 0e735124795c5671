/** The printing of stored expressions and queries as PostgreSQL prints them. Migration tools compare this text. */
@NullMarked
package org.tarndb.planner.deparse;

import org.jspecify.annotations.NullMarked;
