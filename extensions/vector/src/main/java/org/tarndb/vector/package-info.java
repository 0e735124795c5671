/** The extension {@code vector}, which is compatible with pgvector. */
@NullMarked
package org.tarndb.vector;

import org.jspecify.annotations.NullMarked;
