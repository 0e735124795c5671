package org.tarndb.cli;

import org.jspecify.annotations.Nullable;
import org.tarndb.cli.support.DatabaseUrl;
import picocli.CommandLine.Option;

/** The options that make a database a node of a cluster. The engine validates them. */
final class NodeOptions {
    @Option(names = "--node", paramLabel = "NAME", description = "The name of this node in a cluster.")
    @Nullable
    String node;

    @Option(
            names = "--peers",
            paramLabel = "LIST",
            description =
                    "The nodes, including this one, as NAME=HOST:PORT,... These ports are not the ports for clients.")
    @Nullable
    String peers;

    @Option(
            names = "--peer-bind",
            paramLabel = "ADDRESS",
            description = "The local HOST:PORT for other nodes (default: as in --peers).")
    @Nullable
    String bind;

    @Option(
            names = "--peer-tls-certificate",
            paramLabel = "FILE",
            description = "This node's certificate chain in PEM format.")
    @Nullable
    String certificate;

    @Option(names = "--peer-tls-key", paramLabel = "FILE", description = "This node's private key in PEM format.")
    @Nullable
    String key;

    @Option(
            names = "--peer-tls-ca",
            paramLabel = "FILE",
            description = "The cluster's certificate authority in PEM format.")
    @Nullable
    String authority;

    @Option(
            names = "--client-address",
            paramLabel = "ADDRESS",
            description = "The HOST:PORT that followers report while this node leads.")
    @Nullable
    String clientAddress;

    @Option(
            names = "--election-timeout",
            paramLabel = "TIME",
            description = "The silence after which a follower seeks election (default: 1s).")
    @Nullable
    String electionTimeout;

    DatabaseUrl applyTo(DatabaseUrl url) {
        return url.withDefault("node", node)
                .withDefault("peers", peers)
                .withDefault("peer_bind", bind)
                .withDefault("peer_tls_certificate", certificate)
                .withDefault("peer_tls_key", key)
                .withDefault("peer_tls_ca", authority)
                .withDefault("client_address", clientAddress)
                .withDefault("election_timeout", electionTimeout);
    }
}
