/** The Snowball stemmers and stop words for full-text search. */
@NullMarked
package org.tarndb.snowball;

import org.jspecify.annotations.NullMarked;
