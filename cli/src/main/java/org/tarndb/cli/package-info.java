/** The entry point of the {@code tarn} command. */
@NullMarked
package org.tarndb.cli;

import org.jspecify.annotations.NullMarked;
