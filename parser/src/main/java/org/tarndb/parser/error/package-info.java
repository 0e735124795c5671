/** Syntax errors and spelling suggestions. */
@NullMarked
package org.tarndb.parser.error;

import org.jspecify.annotations.NullMarked;
