/** Character properties, LIKE, SIMILAR TO and regular expressions. Matching takes polynomial time and can be canceled. */
@NullMarked
package org.tarndb.storage.pattern;

import org.jspecify.annotations.NullMarked;
