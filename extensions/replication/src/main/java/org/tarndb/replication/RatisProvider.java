package org.tarndb.replication;

import java.nio.file.Path;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.txn.cluster.ClusterOptions;
import org.tarndb.txn.replica.ReplicatedLog;

/** The entry point that the engine finds through {@link java.util.ServiceLoader}. */
public final class RatisProvider implements ReplicatedLog.Provider {
    /** By default, gRPC logs to the console. The strong reference keeps the level in effect. */
    private static final Logger GRPC_LOGGER = Logger.getLogger("org.apache.ratis.thirdparty");

    static {
        if (GRPC_LOGGER.getLevel() == null) {
            GRPC_LOGGER.setLevel(Level.OFF);
        }
    }

    @Override
    public ReplicatedLog create(Path databaseDirectory, ClusterOptions options) {
        return new RatisLog(new NodeConfig(FileSystem.local(), databaseDirectory, options));
    }
}
