/** Tests with Debezium. */
@NullMarked
package org.tarndb.debezium;

import org.jspecify.annotations.NullMarked;
