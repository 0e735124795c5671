package org.tarndb.cli.workload;

/**
 * The parts of an order that writers change: {@code o_reference}, {@code o_custkey}, {@code o_orderstatus}, {@code
 * o_totalprice} and the number of line items.
 */
record OrderValues(String reference, long customer, char status, long priceCents, int lineItems) {
    static final char OPEN = 'O';
    static final char FULFILLED = 'F';
}
