/** Support for {@code tarn shell postgresql://...}, through pgjdbc. */
@NullMarked
package org.tarndb.cli.remote;

import org.jspecify.annotations.NullMarked;
