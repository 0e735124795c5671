/** The policy for access to files and services outside the database. See SECURITY.md. */
@NullMarked
package org.tarndb.txn.access;

import org.jspecify.annotations.NullMarked;
