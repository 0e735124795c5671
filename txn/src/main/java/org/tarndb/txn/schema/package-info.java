/** The execution of transactional DDL. The entry point is {@link org.tarndb.txn.schema.SchemaEditor}. */
@NullMarked
package org.tarndb.txn.schema;

import org.jspecify.annotations.NullMarked;
