/** Shared helpers for parser tests. */
@NullMarked
package org.tarndb.parser.testkit;

import org.jspecify.annotations.NullMarked;
