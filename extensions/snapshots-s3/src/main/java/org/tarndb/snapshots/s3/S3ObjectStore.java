package org.tarndb.snapshots.s3;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.objectstore.ObjectInfo;
import org.tarndb.snapshots.objectstore.ObjectNotFoundException;
import org.tarndb.snapshots.objectstore.ObjectReader;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.objectstore.StoreCancellation;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.error.TarnException;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.core.sync.ResponseTransformer;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * An object store under a prefix of an S3 bucket. Writes are atomic, strongly consistent and durable on return.
 * Timestamps have a resolution of one second, as in HTTP. Thread-safe.
 */
final class S3ObjectStore implements ObjectStore {
    /** The size assumed for the timeout of a whole-object read, whose actual size is not known in advance. */
    private static final long ASSUMED_OBJECT_BYTES = 64 << 20;

    private static final int TAIL_BYTES = 1 << 16;

    private final S3Location location;
    private final S3Clients clients;
    private final S3Client client;
    private final ConditionalPut conditionalPut;
    private final S3Options options;
    private final Env env;

    /** The directories that were searched for abandoned uploads. */
    private final Set<String> sweptDirectories = ConcurrentHashMap.newKeySet();

    /** Creates a store that takes ownership of the clients. */
    S3ObjectStore(S3Location location, S3Clients clients, S3Options options, Env env) {
        this.location = location;
        this.clients = clients;
        this.client = clients.retrying();
        this.conditionalPut = new ConditionalPut(clients, env);
        this.options = options;
        this.env = env;
    }

    @Override
    public URI location() {
        return location.uri();
    }

    @Override
    public ObjectInfo put(String key, byte[] content) throws IOException {
        PutObjectRequest request = putRequest(key, content);
        PutObjectResponse response = clients.writes()
                .track("put", uriOf(key), () -> client.putObject(request, RequestBody.fromBytes(content)));
        return uploadInfo(key, content.length, response);
    }

    @Override
    public Optional<ObjectInfo> putIfAbsent(String key, byte[] content) throws IOException {
        return conditionalPut
                .put(putRequest(key, content), content, uriOf(key))
                .map(response -> uploadInfo(key, content.length, response));
    }

    private PutObjectRequest putRequest(String key, byte[] content) {
        return PutObjectRequest.builder()
                .bucket(location.bucket())
                .key(location.fullKey(key))
                .contentLength((long) content.length)
                .checksumCRC32(S3Checksums.crc32(content, content.length))
                .overrideConfiguration(config -> config.apiCallAttemptTimeout(options.timeoutOf(content.length)))
                .build();
    }

    @Override
    public ObjectInfo putFile(String key, Path file) throws IOException {
        String fullKey = location.fullKey(key);
        try (FileHandle handle = env.files().open(file, OpenMode.READ)) {
            long sizeBytes = handle.size();
            if (sizeBytes <= options.partSizeBytes()) {
                byte[] content = new byte[(int) sizeBytes];
                if (handle.read(0, content, 0, content.length) != content.length) {
                    throw new IOException("file " + file + " was truncated during upload to " + uriOf(key));
                }
                return put(key, content);
            }
            MultipartUpload upload = new MultipartUpload(clients, location.bucket(), fullKey, uriOf(key));
            if (sweptDirectories.add(key.substring(0, key.lastIndexOf('/') + 1))) {
                upload.abortAbandoned(env.clock().now());
            }
            CompleteMultipartUploadResponse response = upload.put(handle, sizeBytes, options);
            return new ObjectInfo(key, sizeBytes, dateOf(response.sdkHttpResponse()), response.eTag());
        } catch (TarnException e) {
            throw new IOException("could not read " + file + " for upload to " + uriOf(key), e);
        }
    }

    @Override
    public Optional<ObjectInfo> head(String key) throws IOException {
        String fullKey = location.fullKey(key);
        try {
            HeadObjectResponse response =
                    client.headObject(head -> head.bucket(location.bucket()).key(fullKey));
            return Optional.of(info(key, response.contentLength(), response.lastModified(), response.eTag()));
        } catch (NoSuchKeyException e) {
            return Optional.empty();
        } catch (S3Exception e) {
            // A HEAD response has no body and may lack an error code. A missing bucket is detected when the store is
            // opened.
            if (e.statusCode() == S3Failures.NOT_FOUND && !S3Failures.code(e).equals("NoSuchBucket")) {
                return Optional.empty();
            }
            throw S3Failures.wrap("read metadata of", uriOf(key), e);
        } catch (SdkException e) {
            throw S3Failures.wrap("read metadata of", uriOf(key), e);
        }
    }

    @Override
    public byte[] get(String key) throws IOException {
        String fullKey = location.fullKey(key);
        try {
            ResponseBytes<GetObjectResponse> object = client.getObjectAsBytes(get -> get.bucket(location.bucket())
                    .key(fullKey)
                    .overrideConfiguration(
                            config -> config.apiCallAttemptTimeout(options.timeoutOf(ASSUMED_OBJECT_BYTES))));
            rejectDirectory(key, object.response());
            return object.asByteArrayUnsafe();
        } catch (NoSuchKeyException e) {
            throw new ObjectNotFoundException(uriOf(key));
        } catch (SdkException e) {
            throw S3Failures.wrap("read", uriOf(key), e);
        }
    }

    /** Opens an object and fetches its tail, which covers a small object entirely and holds a Parquet file's footer. */
    @Override
    public ObjectReader open(String key) throws IOException {
        GetObjectRequest request = GetObjectRequest.builder()
                .bucket(location.bucket())
                .key(location.fullKey(key))
                .build();
        try {
            ResponseBytes<GetObjectResponse> end = client.getObject(
                    request.toBuilder().range("bytes=-" + TAIL_BYTES).build(), ResponseTransformer.toBytes());
            rejectDirectory(key, end.response());
            return new S3ObjectReader(
                    client,
                    request,
                    uriOf(key),
                    S3ObjectReader.Tail.of(end.response(), end.asByteArrayUnsafe()),
                    options);
        } catch (NoSuchKeyException e) {
            throw new ObjectNotFoundException(uriOf(key));
        } catch (S3Exception e) {
            if (e.statusCode() == S3Failures.RANGE_NOT_SATISFIABLE) { // An empty object satisfies no range.
                return new S3ObjectReader(client, request, uriOf(key), S3ObjectReader.Tail.EMPTY, options);
            }
            throw S3Failures.wrap("read", uriOf(key), e);
        } catch (SdkException e) {
            throw S3Failures.wrap("read", uriOf(key), e);
        }
    }

    @Override
    public List<ObjectInfo> list(String prefix) throws IOException {
        ListObjectsV2Request request = ListObjectsV2Request.builder()
                .bucket(location.bucket())
                .prefix(location.prefix() + prefix)
                .maxKeys(options.listPageSize())
                .build();
        List<ObjectInfo> found = new ArrayList<>();
        try {
            for (S3Object object : client.listObjectsV2Paginator(request).contents()) {
                String key = object.key().substring(location.prefix().length());
                if (isKey(key)) {
                    found.add(info(key, object.size(), object.lastModified(), object.eTag()));
                }
            }
        } catch (SdkException e) {
            throw S3Failures.wrap("list", location.uri() + prefix, e);
        }
        return found;
    }

    /** SeaweedFS answers a GET for a prefix of other keys with an empty body and ETag, where S3 returns 404. */
    private void rejectDirectory(String key, GetObjectResponse response) throws ObjectNotFoundException {
        if ("\"\"".equals(response.eTag())) {
            throw new ObjectNotFoundException(uriOf(key));
        }
    }

    /** Excludes keys such as "a/", which S3 consoles create to represent empty directories. */
    private static boolean isKey(String key) {
        return !key.isEmpty() && !key.endsWith("/");
    }

    @Override
    public void delete(String key) throws IOException {
        String fullKey = location.fullKey(key);
        clients.writes()
                .track(
                        "delete",
                        uriOf(key),
                        () -> client.deleteObject(
                                delete -> delete.bucket(location.bucket()).key(fullKey)));
    }

    @Override
    public ObjectStore withCancellation(StoreCancellation breakOff) {
        return new CancellableStore(this, clients.calls(), breakOff);
    }

    @Override
    public void close() {
        clients.close();
    }

    private ObjectInfo uploadInfo(String key, long sizeBytes, PutObjectResponse response) {
        return new ObjectInfo(key, sizeBytes, dateOf(response.sdkHttpResponse()), response.eTag());
    }

    /** Treats an object without a modification time as new, so that age-based cleanup never deletes it. */
    private ObjectInfo info(String key, long sizeBytes, @Nullable Instant modified, @Nullable String eTag) {
        Instant time = modified == null ? env.clock().now() : modified;
        return new ObjectInfo(key, sizeBytes, time.truncatedTo(ChronoUnit.SECONDS), eTag);
    }

    /** Returns the server's clock from the Date header, because a PUT response has no modification time. */
    private Instant dateOf(SdkHttpResponse response) {
        Instant now = env.clock().now();
        return response.firstMatchingHeader("Date")
                .map(text -> parseDate(text, now))
                .orElse(now)
                .truncatedTo(ChronoUnit.SECONDS);
    }

    private static Instant parseDate(String date, Instant fallback) {
        try {
            return ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME)
                    .toInstant();
        } catch (DateTimeException e) {
            return fallback;
        }
    }

    /** A view of an S3 store whose calls can be canceled. Thread-safe. */
    record CancellableStore(S3ObjectStore store, CancellableCalls calls, StoreCancellation breakOff)
            implements ObjectStore {
        @Override
        public URI location() {
            return store.location();
        }

        @Override
        public ObjectInfo put(String key, byte[] content) throws IOException {
            return calls.run(breakOff, () -> store.put(key, content));
        }

        @Override
        public ObjectInfo putFile(String key, Path file) throws IOException {
            return calls.run(breakOff, () -> store.putFile(key, file));
        }

        @Override
        public Optional<ObjectInfo> putIfAbsent(String key, byte[] content) throws IOException {
            return calls.run(breakOff, () -> store.putIfAbsent(key, content));
        }

        @Override
        public Optional<ObjectInfo> head(String key) throws IOException {
            return calls.run(breakOff, () -> store.head(key));
        }

        @Override
        public byte[] get(String key) throws IOException {
            return calls.run(breakOff, () -> store.get(key));
        }

        @Override
        public ObjectReader open(String key) throws IOException {
            return new Reader(calls.run(breakOff, () -> store.open(key)));
        }

        @Override
        public List<ObjectInfo> list(String prefix) throws IOException {
            return calls.run(breakOff, () -> store.list(prefix));
        }

        @Override
        public void delete(String key) throws IOException {
            calls.cleanUp(breakOff, () -> {
                store.delete(key);
                return true;
            });
        }

        @Override
        public ObjectStore withCancellation(StoreCancellation other) {
            return store.withCancellation(other);
        }

        /** Does nothing, because the view does not own the store. */
        @Override
        public void close() {}

        private final class Reader implements ObjectReader {
            private final ObjectReader reader;

            Reader(ObjectReader reader) {
                this.reader = reader;
            }

            @Override
            public long sizeBytes() {
                return reader.sizeBytes();
            }

            @Override
            public void readFully(long position, byte[] target, int offset, int length) throws IOException {
                calls.run(breakOff, () -> {
                    reader.readFully(position, target, offset, length);
                    return true;
                });
            }

            @Override
            public void close() throws IOException {
                reader.close();
            }
        }
    }
}
