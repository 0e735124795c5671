/** {@code tarn demo cluster}, and the local cluster that it shares with the fault tests and the benchmark. */
@NullMarked
package org.tarndb.cli.cluster;

import org.jspecify.annotations.NullMarked;
