/**
 * The web console. The server delivers the pages, and runs statements and migrations for them. The pages, which are resources of this
 * package, read everything that they show from the system views.
 */
@NullMarked
package org.tarndb.console;

import org.jspecify.annotations.NullMarked;
