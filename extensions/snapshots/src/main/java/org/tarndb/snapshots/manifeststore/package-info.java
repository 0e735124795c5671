/** The built-in directory and JDBC manifest stores, and the plugin interface for others. */
@NullMarked
package org.tarndb.snapshots.manifeststore;

import org.jspecify.annotations.NullMarked;
