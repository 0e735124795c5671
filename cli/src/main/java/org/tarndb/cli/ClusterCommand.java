package org.tarndb.cli;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import org.tarndb.cli.shell.ShellDriver;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.DatabaseUrl;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code tarn cluster} commands. */
@Command(
        name = "cluster",
        description = "Inspect or change a cluster.",
        subcommands = {
            ClusterCommand.Status.class,
            ClusterCommand.Add.class,
            ClusterCommand.Remove.class,
            ClusterCommand.Transfer.class,
            ClusterCommand.Recover.class
        })
final class ClusterCommand {
    /** A command that connects to a running node. */
    abstract static class Remote extends BaseCommand {
        private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(15);
        private static final long POLL_MILLIS = 100;

        @Option(
                names = {"-s", "--server"},
                paramLabel = "ADDRESS",
                description =
                        "The client address of any node, as HOST:PORT,... or a postgresql:// URL (default: 127.0.0.1:5433). The password comes from PGPASSWORD, TARN_PASSWORD, ~/.pgpass or a prompt.")
        String server = "127.0.0.1:5433";

        private String url() {
            return server.contains("://") ? server : "postgresql://" + server;
        }

        final Connection connect() throws SQLException {
            return ShellDriver.remote(url()).connect();
        }

        static List<NodeRow> members(Connection connection) throws SQLException {
            List<NodeRow> nodes = NodeRow.readAll(connection);
            if (nodes.isEmpty()) {
                throw new SQLException(
                        "the server is not a node of a cluster, or the user is not an administrator", "55000");
            }
            return nodes;
        }

        /** Calls an administration function on the leader, and waits until an acceptable node serves as the leader. */
        final void administer(Predicate<NodeRow> nextLeader, String call, String... arguments)
                throws SQLException, InterruptedException {
            try (Connection contact = connect()) {
                NodeRow leader = awaitLeader(contact, node -> true);
                try (Connection connection =
                                leader.name().equals(members(contact).get(0).name()) ? contact : connectTo(leader);
                        PreparedStatement statement = connection.prepareStatement("SELECT " + call)) {
                    for (int i = 0; i < arguments.length; i++) {
                        statement.setString(i + 1, arguments[i]);
                    }
                    statement.execute();
                    awaitLeader(connection, nextLeader);
                }
            }
        }

        private Connection connectTo(NodeRow leader) throws SQLException {
            if (leader.clientAddress().isEmpty()) {
                throw new SQLException(
                        "the leader, node \"" + leader.name() + "\", accepts no network clients", "55000");
            }
            // Only the hosts change, so the user and the TLS options apply to the leader too.
            return ShellDriver.remote(url().replaceFirst(
                                    "(://(?:[^@/]*@)?)[^/?]*", "$1" + Matcher.quoteReplacement(leader.clientAddress())))
                    .connect();
        }

        private static NodeRow awaitLeader(Connection connection, Predicate<NodeRow> acceptable)
                throws SQLException, InterruptedException {
            for (long start = System.nanoTime();
                    System.nanoTime() - start < LEADER_TIMEOUT.toNanos();
                    Thread.sleep(POLL_MILLIS)) {
                for (NodeRow node : members(connection)) {
                    if (node.isLeader() && acceptable.test(node)) {
                        return node;
                    }
                }
            }
            throw new SQLException("timed out waiting for a leader; see \"tarn cluster status\"", "57P03");
        }
    }

    @Command(name = "status", description = "List the members. Exits with code 1 if no leader is known.")
    static final class Status extends Remote {
        @Override
        public Integer call() throws SQLException {
            try (Connection connection = connect()) {
                List<NodeRow> nodes = members(connection);
                console()
                        .println(
                                "Cluster %s, as seen by node %s",
                                nodes.get(0).clusterId(), nodes.get(0).name());
                List<List<String>> table = new ArrayList<>();
                table.add(List.of(
                        "NODE", "ROLE", "TERM", "LOG", "APPLIED", "LAG", "PEER ADDRESS", "CLIENT ADDRESS", "ERROR"));
                nodes.stream()
                        .sorted(Comparator.comparing(NodeRow::name))
                        .forEach(node -> table.add(List.of(
                                node.name(),
                                node.role(),
                                node.term(),
                                node.lastEntry(),
                                node.applied(),
                                node.lag(),
                                node.address(),
                                node.clientAddress(),
                                node.error())));
                table.forEach(row -> console().println("%s", align(row, table)));
                return nodes.stream().anyMatch(NodeRow::isLeader) ? ExitCode.OK : ExitCode.SOFTWARE;
            }
        }

        private static String align(List<String> row, List<List<String>> table) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < row.size(); i++) {
                int column = i;
                int width = table.stream()
                        .mapToInt(other -> other.get(column).length())
                        .max()
                        .orElseThrow();
                line.append(row.get(i)).append(" ".repeat(width + 2 - row.get(i).length()));
            }
            return line.toString().stripTrailing();
        }
    }

    @Command(name = "add", description = "Make a running node a member, once it has copied the database.")
    static final class Add extends Remote {
        @Parameters(paramLabel = "NAME=HOST:PORT", description = "The new node, as in its --peers option.")
        String peer = "";

        @Override
        public Integer call() throws SQLException, InterruptedException {
            String[] fields = peer.split("=", -1);
            require(fields.length == 2, "the node must have the form NAME=HOST:PORT");
            administer(leader -> true, "tarn_cluster_add(?, ?)", fields);
            console().println("Added node %s.", fields[0]);
            return ExitCode.OK;
        }
    }

    @Command(name = "remove", description = "Remove a follower, which need not be running.")
    static final class Remove extends Remote {
        @Parameters(paramLabel = "NAME", description = "The node to remove.")
        String node = "";

        @Override
        public Integer call() throws SQLException, InterruptedException {
            administer(leader -> true, "tarn_cluster_remove(?)", node);
            console().println("Removed node %s. You can stop it and delete its directory.", node);
            return ExitCode.OK;
        }
    }

    @Command(name = "transfer", description = "Make another member the leader.")
    static final class Transfer extends Remote {
        @Parameters(paramLabel = "NAME", description = "The new leader.")
        String node = "";

        @Override
        public Integer call() throws SQLException, InterruptedException {
            administer(leader -> leader.name().equals(node), "tarn_cluster_transfer(?)", node);
            console().println("Node %s is the leader.", node);
            return ExitCode.OK;
        }
    }

    @Command(
            name = "recover",
            description = {
                "Replace a cluster that has lost its majority with one surviving node.",
                "Commits that reached only the other nodes are lost, so choose the highest LOG in \"tarn cluster status\".",
                "Stop all nodes first, and pass the survivor's usual node options."
            })
    static final class Recover extends BaseCommand {
        @Parameters(paramLabel = "DATABASE", description = "The survivor's directory.")
        String database = "";

        @Option(
                names = "--cluster-id",
                required = true,
                paramLabel = "ID",
                description = "The lost cluster, as shown by \"tarn cluster status\".")
        String clusterId = "";

        @Mixin
        NodeOptions options = new NodeOptions();

        @Override
        public Integer call() throws SQLException {
            require(
                    options.node != null && options.peers != null && !clusterId.isBlank(),
                    "--node, --peers and --cluster-id are required");
            NodeRow survivor;
            try (Connection connection = options.applyTo(DatabaseUrl.of(database))
                    .existing()
                    .withDefault("keep_open", false)
                    .withDefault("recover_cluster", clusterId)
                    .connect()) {
                survivor = NodeRow.readAll(connection).get(0);
            }
            console().println("Node %s now belongs to the new cluster %s.", survivor.name(), survivor.clusterId());
            console().println("Start it, then start the other nodes with empty directories and add them.");
            return ExitCode.OK;
        }
    }
}
