package org.tarndb.snapshots.lance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.arrow.memory.BufferAllocator;
import org.jspecify.annotations.Nullable;
import org.lance.namespace.LanceNamespace;
import org.lance.namespace.errors.ErrorCode;
import org.lance.namespace.errors.LanceNamespaceException;
import org.lance.namespace.model.CreateTableVersionRequest;
import org.lance.namespace.model.CreateTableVersionResponse;
import org.lance.namespace.model.DeclareTableRequest;
import org.lance.namespace.model.DeclareTableResponse;
import org.lance.namespace.model.DescribeTableRequest;
import org.lance.namespace.model.DescribeTableResponse;
import org.lance.namespace.model.DescribeTableVersionRequest;
import org.lance.namespace.model.DescribeTableVersionResponse;
import org.lance.namespace.model.ListTableVersionsRequest;
import org.lance.namespace.model.ListTableVersionsResponse;
import org.lance.namespace.model.TableVersion;
import org.tarndb.snapshots.manifest.ManifestLocation;
import org.tarndb.snapshots.manifest.ManifestLog;
import org.tarndb.snapshots.manifest.ManifestTable;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.TarnException;

/**
 * A Lance namespace that reads and commits the versions of one dataset through a {@link ManifestLog}. Table IDs in
 * requests are ignored. Thread-safe.
 *
 * <p>After a commit with an unknown outcome, all further commits fail, because Lance could apply the same change twice.
 * Create a new namespace to inspect the dataset and continue.
 */
public final class ManifestLogNamespace implements LanceNamespace {
    private final ManifestTable table;
    private final ManifestLog log;
    private final FileSystem files;
    private final DatasetLocation dataset;
    private final StagedManifests staged;
    private volatile @Nullable ManifestLocation published;
    private volatile @Nullable TarnException failure;
    private volatile long acceptedVersion;

    /**
     * Creates a namespace.
     *
     * @param table a table in a local directory, with one of Lance's naming schemes
     * @param log the manifest log; the caller remains responsible for closing its stores
     */
    public ManifestLogNamespace(ManifestTable table, ManifestLog log, Env env) {
        this.table = table;
        this.log = log;
        this.files = env.files();
        this.dataset = DatasetLocation.of(table);
        this.staged = new StagedManifests(table, log, env);
    }

    /** Makes the commit of any other version fail as a conflict. */
    void acceptOnly(long version) {
        acceptedVersion = version;
    }

    /** Returns the last version committed through this namespace, or null. */
    @Nullable
    ManifestLocation published() {
        return published;
    }

    /** Returns the error of the last commit, or null after a success or conflict. Lance propagates only the message. */
    @Nullable
    TarnException failure() {
        return failure;
    }

    /** Returns whether the outcome of every commit is known. */
    boolean allOutcomesKnown() {
        return staged.allOutcomesKnown();
    }

    @Override
    public void initialize(Map<String, String> properties, BufferAllocator allocator) {}

    @Override
    public String namespaceId() {
        return "tarn " + table.base();
    }

    @Override
    public DeclareTableResponse declareTable(DeclareTableRequest request) {
        return new DeclareTableResponse().location(dataset.uri()).managedVersioning(true);
    }

    @Override
    public DescribeTableResponse describeTable(DescribeTableRequest request) {
        if (translateErrors(staged::latest).isEmpty()) {
            throw new NamespaceException(ErrorCode.TABLE_NOT_FOUND, "dataset " + table + " does not exist");
        }
        return new DescribeTableResponse().location(dataset.uri()).managedVersioning(true);
    }

    @Override
    public ListTableVersionsResponse listTableVersions(ListTableVersionsRequest request) {
        boolean descending = Boolean.TRUE.equals(request.getDescending());
        Integer limit = request.getLimit();
        if (descending && limit != null && limit == 1 && request.getPageToken() == null) {
            List<TableVersion> latest = translateErrors(staged::latest)
                    .map(this::toLance)
                    .map(List::of)
                    .orElse(List.of());
            return new ListTableVersionsResponse().versions(latest);
        }
        List<Long> versions = new ArrayList<>(translateErrors(() -> log.versions(table)));
        if (descending) {
            Collections.reverse(versions);
        }
        return page(versions, request.getPageToken(), limit == null ? Integer.MAX_VALUE : limit);
    }

    /** Returns one page. The token is the last version of the previous page. */
    private ListTableVersionsResponse page(List<Long> versions, @Nullable String token, int limit) {
        int from = token == null ? 0 : versions.indexOf(Long.valueOf(token)) + 1;
        ListTableVersionsResponse response = new ListTableVersionsResponse();
        List<TableVersion> found = new ArrayList<>();
        for (long version : versions.subList(from, versions.size())) {
            if (found.size() == limit) {
                response.setPageToken(String.valueOf(found.get(limit - 1).getVersion()));
                break;
            }
            translateErrors(() -> log.getManifestLocation(table, version))
                    .map(this::toLance)
                    .ifPresent(found::add);
        }
        return response.versions(found);
    }

    @Override
    public DescribeTableVersionResponse describeTableVersion(DescribeTableVersionRequest request) {
        Long version = request.getVersion();
        Optional<ManifestLocation> found =
                translateErrors(version == null ? staged::latest : () -> log.getManifestLocation(table, version));
        return new DescribeTableVersionResponse()
                .version(found.map(this::toLance)
                        .orElseThrow(() -> new NamespaceException(
                                ErrorCode.TABLE_VERSION_NOT_FOUND,
                                "version " + version + " of " + table + " does not exist")));
    }

    /** Commits a version. Durable on return. */
    @Override
    public CreateTableVersionResponse createTableVersion(CreateTableVersionRequest request) {
        long version = request.getVersion();
        try {
            String path = dataset.fromLance(request.getManifestPath());
            dataset.sync(files);
            Optional<ManifestLocation> location = acceptedVersion == 0 || version == acceptedVersion
                    ? staged.publish(version, path, request.getManifestSize())
                    : Optional.empty();
            failure = null;
            published = location.orElse(published);
            return new CreateTableVersionResponse()
                    .version(location.map(this::toLance)
                            .orElseThrow(() -> new NamespaceException(
                                    ErrorCode.CONCURRENT_MODIFICATION,
                                    "version " + version + " of " + table + " was committed by another writer")));
        } catch (TarnException e) {
            failure = e;
            throw new NamespaceException(ErrorCode.INTERNAL, String.valueOf(e.getMessage()));
        }
    }

    private <T> T translateErrors(Supplier<T> operation) {
        try {
            return operation.get();
        } catch (TarnException e) {
            throw new NamespaceException(ErrorCode.INTERNAL, String.valueOf(e.getMessage()));
        }
    }

    private TableVersion toLance(ManifestLocation location) {
        return new TableVersion()
                .version(location.version())
                .manifestPath(dataset.toLance(location.path()))
                .manifestSize(location.sizeBytes())
                .eTag(location.eTag());
    }

    /** An error returned to Lance. It has no stack trace, because Lance would print it. */
    private static final class NamespaceException extends LanceNamespaceException {
        private static final long serialVersionUID = 1L;

        NamespaceException(ErrorCode code, String message) {
            super(code, message);
        }

        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }
}
