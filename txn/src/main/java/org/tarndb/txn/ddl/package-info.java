/**
 * Immutable descriptions of DDL: the specifications that statements submit and the catalog changes that result. The
 * {@code schema} package executes them.
 */
@NullMarked
package org.tarndb.txn.ddl;

import org.jspecify.annotations.NullMarked;
