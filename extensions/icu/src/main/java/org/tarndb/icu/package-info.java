/** The collations of ICU4J. */
@NullMarked
package org.tarndb.icu;

import org.jspecify.annotations.NullMarked;
