/** The shell's input: scripts, the line editor and completion. */
@NullMarked
package org.tarndb.cli.shell.input;

import org.jspecify.annotations.NullMarked;
