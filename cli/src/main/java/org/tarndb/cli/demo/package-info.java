/** The {@code tarn demo} command: online index builds under concurrent writes, journal failures and crashes. */
@NullMarked
package org.tarndb.cli.demo;

import org.jspecify.annotations.NullMarked;
