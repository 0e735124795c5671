/** A JUnit Jupiter extension that gives each test its own fork of a database. */
@NullMarked
package org.tarndb.junit;

import org.jspecify.annotations.NullMarked;
