/**
 * A server for PostgreSQL's frontend/backend protocol, version 3, with one thread per connection. The {@code listen}
 * connection property starts it. See docs/internals/server.md.
 */
@NullMarked
package org.tarndb.server;

import org.jspecify.annotations.NullMarked;
