/**
 * The transaction API. {@link org.tarndb.txn.Database} begins a {@link org.tarndb.txn.Transaction}, whose statements
 * read, write rows and change the schema through a {@link org.tarndb.txn.StatementScope}. The design is described in
 * docs/internals/transactions.md.
 */
@NullMarked
package org.tarndb.txn;

import org.jspecify.annotations.NullMarked;
