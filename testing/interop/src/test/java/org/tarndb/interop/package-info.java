/** Tests that run the SQL of other projects. */
@NullMarked
package org.tarndb.interop;

import org.jspecify.annotations.NullMarked;
