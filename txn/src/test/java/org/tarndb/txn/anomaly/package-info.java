/**
 * A black-box checker for isolation anomalies in recorded transaction histories.
 *
 * <p>Transactions append unique values to lists and read the lists. The order of the values reveals the dependencies
 * between transactions, and a dependency cycle is an anomaly. The method is from Kingsbury and Alvaro, "Elle: Inferring
 * Isolation Anomalies from Experimental Observations", VLDB 2020. The anomalies are defined in Adya, "Weak
 * Consistency", MIT 1999.
 */
@NullMarked
package org.tarndb.txn.anomaly;

import org.jspecify.annotations.NullMarked;
