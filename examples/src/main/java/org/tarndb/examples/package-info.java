/** Short, self-contained programs to copy into an application. */
@NullMarked
package org.tarndb.examples;

import org.jspecify.annotations.NullMarked;
