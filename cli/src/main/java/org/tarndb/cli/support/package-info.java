/** Option handling, console output and process utilities shared by all commands. */
@NullMarked
package org.tarndb.cli.support;

import org.jspecify.annotations.NullMarked;
