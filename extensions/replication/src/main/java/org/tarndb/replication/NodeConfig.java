package org.tarndb.replication;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.security.TlsConf.CertificatesConf;
import org.apache.ratis.security.TlsConf.PrivateKeyConf;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.OpenSsl;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.cluster.ClusterOptions;

/** A node's validated options and their translation to Ratis settings. Immutable. */
final class NodeConfig {
    static {
        // Ratis would otherwise terminate the application's JVM if the port is in use. The first call also replaces the
        // application's handler of uncaught exceptions.
        Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
        ExitUtils.disableSystemExit();
        Thread.setDefaultUncaughtExceptionHandler(handler);
    }

    /** A bound on the size of an entry, including the engine's framing. */
    static final SizeInBytes MAX_ENTRY_SIZE = SizeInBytes.valueOf("3MB");

    final FileSystem files;
    final Path directory;
    final ClusterOptions options;
    final List<Member> peers;
    final Member self;
    final String clientAddress;
    private final String bindAddress;
    private final GrpcTlsConfig tls;

    NodeConfig(FileSystem files, Path databaseDirectory, ClusterOptions options) {
        this.files = files;
        this.directory = databaseDirectory.toAbsolutePath().resolve(DatabaseFiles.RAFT_NAME);
        this.options = options;
        try {
            this.peers = Member.parse(options.peers());
            this.self = Member.find(peers, options.node());
            this.bindAddress = options.bindAddress().isEmpty() ? self.address() : options.bindAddress();
            // Clients cannot use a bare port or a wildcard address.
            this.clientAddress = options.clientAddress()
                    .replaceFirst(
                            "^(\\*:|0\\.0\\.0\\.0:|\\[::]:)?(?=\\d+$)",
                            Member.parseAddress(self.address()).getHostString() + ":");
            requireSecure(bindAddress);
            peers.forEach(peer -> requireSecure(peer.address()));
        } catch (TarnException e) {
            throw e.wrap(ErrorCode.INVALID_PROPERTY, e.primaryMessage());
        }
        if (options.electionTimeout().toMillis() < 100) {
            throw new TarnException(ErrorCode.INVALID_PROPERTY, "election_timeout must be at least 100ms");
        }
        this.tls = tls();
    }

    private boolean hasAuthority() {
        return !(options.certificateFile() + options.keyFile() + options.authorityFile()).isEmpty();
    }

    private GrpcTlsConfig tls() {
        GrpcTlsConfig.Builder builder = GrpcTlsConfig.newBuilder()
                .setMutualTls(true)
                .setSslProvider(OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK);
        if (hasAuthority()) {
            return builder.setPrivateKey(new PrivateKeyConf(readable("peer_tls_key", options.keyFile())))
                    .setKeyCertificates(
                            new CertificatesConf(readable("peer_tls_certificate", options.certificateFile())))
                    .setTrustCertificates(new CertificatesConf(readable("peer_tls_ca", options.authorityFile())))
                    .build();
        }
        Path key = UserKey.findOrCreate();
        return builder.setPrivateKey(new PrivateKeyConf(key.toFile()))
                .setKeyCertificates(new CertificatesConf(key.toFile()))
                .setTrustManager(new SameKeyTrust(key))
                .build();
    }

    private static File readable(String property, String path) {
        File file = new File(path);
        if (!file.isFile() || !file.canRead()) {
            throw new TarnException(
                    ErrorCode.INVALID_PROPERTY, "could not read " + property + " file \"" + path + "\"");
        }
        return file;
    }

    /** Throws INVALID_PARAMETER_VALUE if the address needs certificates, because other hosts can reach it. */
    void requireSecure(String address) {
        InetSocketAddress parsed = Member.parseAddress(address);
        if (hasAuthority()) {
            return;
        }
        InetAddress host = new InetSocketAddress(parsed.getHostString(), 0).getAddress();
        if (host == null || !host.isLoopbackAddress()) {
            throw new TarnException(
                            ErrorCode.INVALID_PARAMETER_VALUE,
                            "address " + address + " requires mutual TLS because it is not a loopback address")
                    .withHint("Set peer_tls_certificate, peer_tls_key and peer_tls_ca on every node.");
        }
    }

    long ticksPerElectionTimeout() {
        return Math.max(1, options.electionTimeout().toMillis() / RatisLog.TICK_MILLIS);
    }

    Parameters parameters() {
        Parameters parameters = new Parameters();
        GrpcConfigKeys.TLS.setConf(parameters, tls);
        return parameters;
    }

    /** Returns the time limit of a request that may last for some election timeouts, but at least Ratis's default. */
    private TimeDuration requestTimeout(int electionTimeouts) {
        return TimeDuration.max(
                Rpc.REQUEST_TIMEOUT_DEFAULT,
                TimeDuration.valueOf(
                        electionTimeouts * options.electionTimeout().toMillis(), TimeUnit.MILLISECONDS));
    }

    RaftProperties transportProperties() {
        RaftProperties properties = new RaftProperties();
        RaftClientConfigKeys.Rpc.setRequestTimeout(properties, requestTimeout(1));
        Rpc.setRequestTimeout(properties, requestTimeout(3));
        // A chunk of a transfer ends with a whole row, however large.
        GrpcConfigKeys.setMessageSizeMax(properties, SizeInBytes.valueOf(Integer.MAX_VALUE));
        return properties;
    }

    /** Starts a server. Without a group, it only answers that it belongs to no cluster. Throws CANNOT_CONNECT. */
    RaftServer startServer(
            Path storage,
            @Nullable RaftGroup group,
            StateMachine stateMachine,
            @Nullable ServerInterceptor interceptor) {
        Parameters parameters = parameters();
        if (interceptor != null) {
            GrpcConfigKeys.Server.setServicesCustomizer(parameters, (builder, types) -> builder.intercept(interceptor));
        }
        RaftServer server = null;
        try {
            server = RaftServer.newBuilder()
                    .setServerId(self.id())
                    .setGroup(group)
                    .setOption(RaftStorage.StartupOption.RECOVER)
                    .setStateMachine(stateMachine)
                    .setProperties(serverProperties(storage))
                    .setParameters(parameters)
                    .build();
            server.start();
            return server;
        } catch (IOException | RuntimeException e) {
            IOUtils.cleanup(null, server);
            throw new TarnException(
                    ErrorCode.CANNOT_CONNECT,
                    "could not start node \"" + self.name() + "\" on " + bindAddress + ": " + Calls.describe(e),
                    e);
        }
    }

    private RaftProperties serverProperties(Path storage) {
        RaftProperties properties = transportProperties();
        InetSocketAddress bind = Member.parseAddress(bindAddress);
        GrpcConfigKeys.Server.setHost(properties, bind.getHostString());
        GrpcConfigKeys.Server.setPort(properties, bind.getPort());
        RaftServerConfigKeys.setStorageDir(properties, List.of(storage.toFile()));
        RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
        configureTimeouts(properties);
        configureLog(properties);
        return properties;
    }

    private void configureTimeouts(RaftProperties properties) {
        TimeDuration election = TimeDuration.valueOf(options.electionTimeout().toMillis(), TimeUnit.MILLISECONDS);
        // A follower checks for silence once per timeout, so it starts an election within two of them.
        Rpc.setTimeoutMin(properties, election.multiply(2.0 / 3));
        Rpc.setTimeoutMax(properties, election);
        // A long timeout need not delay the start. The pre-vote keeps an early candidate from deposing a leader.
        TimeDuration first =
                TimeDuration.min(election, TimeDuration.max(TimeDuration.ONE_SECOND, election.multiply(0.25)));
        Rpc.setFirstElectionTimeoutMin(properties, first.multiply(2.0 / 3));
        Rpc.setFirstElectionTimeoutMax(properties, first);
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, election.multiply(2));
        RaftServerConfigKeys.setStagingTimeout(properties, election.multiply(10));
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.ONE_SECOND);
        Log.Appender.setRetryPolicy(properties, "1ms,5, 200ms," + Integer.MAX_VALUE);
        Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
    }

    private static void configureLog(RaftProperties properties) {
        // Ratis keeps whole segments on the heap.
        SizeInBytes segment = SizeInBytes.valueOf("2MB");
        Log.setSegmentSizeMax(properties, segment);
        Log.setPreallocatedSize(properties, segment);
        Log.setSegmentCacheNumMax(properties, 2);
        Log.setQueueByteLimit(properties, SizeInBytes.valueOf("8MB"));
        Log.setWriteBufferSize(properties, SizeInBytes.valueOf("4MB"));
        Log.Appender.setBufferByteLimit(properties, MAX_ENTRY_SIZE);
        GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(properties, 2);
        Log.setPurgeGap(properties, 1);
        // Ratis then waits for the watermark after it has synced the log, instead of before.
        Log.StateMachineData.setSync(properties, false);
        // Ratis 3.3 would acknowledge and discard an append that starts at the same index as an unfinished one.
        // It would also match a heartbeat against entries that are not in the log yet.
        Log.setAppendEntriesComposeEnabled(properties, false);
        // Logging the commit index would cost a second sync for each entry.
        Log.setLogMetadataEnabled(properties, false);
        // The leader only notifies a node that is too far behind, which then fetches the database.
        Log.Appender.setInstallSnapshotEnabled(properties, false);
    }
}
