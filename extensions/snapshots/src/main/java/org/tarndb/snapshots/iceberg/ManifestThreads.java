package org.tarndb.snapshots.iceberg;

import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.util.ThreadPools;

/**
 * In which threads manifests are read; they are written by {@link DirectRowDelta}. Iceberg gives its work to a pool, and asks
 * each ten milliseconds whether it has been done: for a few manifests that is most of the time that a publication takes.
 */
public final class ManifestThreads {
    /** The number of manifests that can be read within about one of Iceberg's polling intervals. */
    private static final int MAX_DIRECT_MANIFESTS = 8;

    private ManifestThreads() {}

    /**
     * Returns the executor for reading manifests. Iceberg polls its worker pool every 10 ms, which would dominate a
     * small run, so a few manifests are read in the calling thread.
     */
    public static ExecutorService executorFor(List<ManifestFile> manifests) {
        return manifests.size() <= MAX_DIRECT_MANIFESTS ? new DirectExecutor() : ThreadPools.getWorkerPool();
    }

    /** An executor that runs tasks in the calling thread and needs no shutdown. */
    private static final class DirectExecutor extends AbstractExecutorService {
        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public void shutdown() {}

        @Override
        public List<Runnable> shutdownNow() {
            return List.of();
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return false;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return true;
        }
    }
}
