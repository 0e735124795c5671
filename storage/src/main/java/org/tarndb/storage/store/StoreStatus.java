package org.tarndb.storage.store;

import java.util.List;
import org.tarndb.storage.run.Run;

/**
 * A monitoring snapshot of a store. Creating it reads no file.
 *
 * @param layers the number of layers on disk
 * @param compactableLayers the number of layers above the first damaged one
 * @param loadedBytes the estimated heap size of the store on the memory engine
 * @param compactionDebtBytes the size of the layers that are due for compaction
 */
public record StoreStatus(
        long heapBytes,
        int layers,
        int compactableLayers,
        int runs,
        int damagedRuns,
        long diskBytes,
        long tombstones,
        long loadedBytes,
        long compactionDebtBytes) {
    public static StoreStatus of(SortedStore store) {
        long heapBytes = store.heapBytes();
        if (!store.hasRuns()) {
            return new StoreStatus(heapBytes, 0, 0, 0, 0, 0, 0, heapBytes, 0);
        }
        List<Layer> layers = store.representation.stack().layers();
        List<Run> runs = SortedStore.runsOf(layers);
        int damaged = 0;
        long diskBytes = 0;
        long tombstones = 0;
        long loadedBytes = heapBytes;
        for (Run run : runs) {
            damaged += run.isDamaged() ? 1 : 0;
            diskBytes += run.sizeBytes();
            tombstones += run.tombstones();
            loadedBytes += Memtable.estimateBytes(run.entries(), run.contentBytes());
        }
        int runLayers = 0;
        for (int i = 0; i < layers.size(); i++) {
            runLayers += layers.get(i) instanceof RunLayer ? 1 : 0;
        }
        if (layers.size() == 1 && damaged == 0) {
            return new StoreStatus(
                    heapBytes, runLayers, runLayers, runs.size(), 0, diskBytes, tombstones, loadedBytes, 0);
        }
        CompactionPolicy policy = new CompactionPolicy(store, layer -> false);
        return new StoreStatus(
                heapBytes,
                runLayers,
                policy.candidates().size(),
                runs.size(),
                damaged,
                diskBytes,
                tombstones,
                loadedBytes,
                CompactionPolicy.sizeOf(policy.choose(false)));
    }
}
