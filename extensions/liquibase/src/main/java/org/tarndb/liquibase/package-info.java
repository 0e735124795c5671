/** The Liquibase database extension. */
@NullMarked
package org.tarndb.liquibase;

import org.jspecify.annotations.NullMarked;
