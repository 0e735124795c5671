package org.tarndb.txn.cluster;

import java.time.Duration;

/**
 * The settings of a cluster node, which the replication extension validates. Empty text means that a value is not set.
 *
 * @param node this node's name
 * @param peers the initial members or known nodes, including this one, as {@code name=host:port,...}
 * @param bindAddress the address to accept peers on, if it differs from the one in {@code peers}
 * @param clientAddress the address that other nodes report to clients while this node leads
 * @param certificateFile this node's PEM certificate chain
 * @param keyFile this node's PEM PKCS #8 private key
 * @param authorityFile the PEM certificates that sign the certificates of all nodes
 * @param lostCluster the ID of a cluster that has lost its majority and is to be replaced by this node alone
 */
public record ClusterOptions(
        String node,
        String peers,
        String bindAddress,
        String clientAddress,
        Duration electionTimeout,
        String certificateFile,
        String keyFile,
        String authorityFile,
        String lostCluster) {}
