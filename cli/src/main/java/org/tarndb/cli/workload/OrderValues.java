package org.tarndb.cli.workload;

/** The indexed columns of an order: {@code o_reference}, {@code o_custkey} and {@code o_orderstatus}. */
record OrderValues(String reference, long customer, char status) {
    static final char OPEN = 'O';
    static final char FULFILLED = 'F';
}
