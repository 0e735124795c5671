/** The shell's output: result formats, error reports, the pager and progress bars. */
@NullMarked
package org.tarndb.cli.shell.output;

import org.jspecify.annotations.NullMarked;
