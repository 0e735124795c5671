package org.tarndb.txn.constraint;

/** A row with its row key. */
record FoundRow(byte[] key, byte[] row) {}
