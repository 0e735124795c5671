/** The Hibernate ORM dialect. */
@NullMarked
package org.tarndb.hibernate;

import org.jspecify.annotations.NullMarked;
