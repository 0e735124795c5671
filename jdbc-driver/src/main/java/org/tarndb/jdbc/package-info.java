/**
 * The JDBC driver, implemented on top of {@link org.tarndb.planner.api}.
 *
 * <p>Several threads may share a connection; one lock per connection serializes their calls. {@code cancel},
 * {@code close}, {@code abort} and {@code isValid} take effect without waiting for that lock, so a pool or watchdog can
 * stop a statement that another thread is running.
 */
@NullMarked
package org.tarndb.jdbc;

import org.jspecify.annotations.NullMarked;
