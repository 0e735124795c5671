/** Error codes and the exception that reports them. */
@NullMarked
package org.tarndb.storage.error;

import org.jspecify.annotations.NullMarked;
