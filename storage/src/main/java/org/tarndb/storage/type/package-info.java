/**
 * SQL types, values and casts. The engine holds values in the <em>internal form</em> that {@link
 * org.tarndb.storage.type.TypeKind} documents, with null for NULL.
 */
@NullMarked
package org.tarndb.storage.type;

import org.jspecify.annotations.NullMarked;
