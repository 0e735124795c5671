package org.tarndb.txn.snapshot;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.snapshot.PublicationStatus.State;

/** Access to the optional {@link SnapshotProvider} on the class path. */
public final class Snapshots {
    private static final @Nullable SnapshotProvider PROVIDER = ServiceLoader.load(
                    SnapshotProvider.class, SnapshotProvider.class.getClassLoader())
            .findFirst()
            .orElse(null);

    private Snapshots() {}

    /**
     * Returns the provider.
     *
     * @throws TarnException FEATURE_NOT_SUPPORTED if it is not on the class path
     */
    public static SnapshotProvider provider() {
        if (PROVIDER == null) {
            throw missingProvider();
        }
        return PROVIDER;
    }

    /** Creates the publication service of a database. Must be called before the first commit after recovery. */
    public static PublicationService attach(PublicationService.Source source) {
        if (PROVIDER != null) {
            return PROVIDER.attach(source);
        }
        // The saved state may refer to lost commits whose CSNs are about to be reused, and only the provider can
        // check that. The state is a cache, so deleting it is safe.
        Path stateFile = source.stateFile();
        FileSystem files = source.env().files();
        if (stateFile != null && files.exists(stateFile)) {
            files.delete(stateFile);
            files.syncDirectory(Objects.requireNonNull(stateFile.getParent()));
        }
        return new UnavailableService(source.confirmed());
    }

    /** Calls {@link SnapshotProvider#release} if there is a provider. */
    public static void release(Env env) {
        if (PROVIDER != null) {
            PROVIDER.release(env);
        }
    }

    private static TarnException missingProvider() {
        return new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "table snapshots are not available")
                .withHint("Add org.tarndb:tarn-snapshots to the class path.");
    }

    /** The service used without a provider. It reports existing publications as failing. */
    private record UnavailableService(Supplier<DatabaseVersion> confirmed) implements PublicationService {
        @Override
        public List<PublishedTable> publish(
                Function<Catalog, List<TableDef>> tables,
                SnapshotLocation location,
                @Nullable String takeoverId,
                SnapshotCall call) {
            throw missingProvider();
        }

        @Override
        public List<PublicationStatus> statuses() {
            return confirmed.get().catalog().publications().values().stream()
                    .sorted(Comparator.comparingLong(PublicationDef::id))
                    .map(definition -> definition.paused()
                            ? new PublicationStatus(definition, State.PAUSED, null, 0, null, 0, null, null)
                            : new PublicationStatus(
                                    definition, State.RETRYING, null, 1, missingProvider(), 0, null, null))
                    .toList();
        }
    }
}
