package org.tarndb.snapshots.s3;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.error.TarnException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.UploadPartResponse;

/**
 * A multipart upload of a large file. The object becomes visible only when the upload completes. A failed upload is
 * aborted, because S3 charges for stored parts. Not thread-safe.
 */
final class MultipartUpload {
    /** S3's limit on the number of parts in an upload. */
    private static final int MAX_PARTS = 10_000;

    /** S3 can take several minutes to join the parts. It sends white space meanwhile, so silence still times out. */
    private static final Duration COMPLETION_TIME = Duration.ofMinutes(30);

    /** The age at which an unfinished upload is taken for the leftover of a crash. */
    private static final Duration ABANDONED_AGE = Duration.ofDays(3);

    private static final System.Logger LOGGER = System.getLogger(MultipartUpload.class.getName());

    private final S3Client client;
    private final CancellableCalls calls;
    private final WriteOutcomes writes;
    private final String bucket;
    private final String key;
    private final URI object;

    MultipartUpload(S3Clients clients, String bucket, String key, URI object) {
        this.client = clients.retrying();
        this.calls = clients.calls();
        this.writes = clients.writes();
        this.bucket = bucket;
        this.key = key;
        this.object = object;
    }

    /**
     * Aborts the uploads that crashed processes left in the object's directory, which no listing of objects shows. A
     * failure is only logged, because the principal may lack the permission.
     */
    void abortAbandoned(Instant now) {
        String directory = key.substring(0, key.lastIndexOf('/') + 1);
        try {
            for (var upload : client.listMultipartUploadsPaginator(
                            list -> list.bucket(bucket).prefix(directory))
                    .uploads()) {
                if (upload.initiated() != null
                        && upload.initiated().isBefore(now.minus(ABANDONED_AGE))
                        && upload.key().indexOf('/', directory.length()) < 0) {
                    client.abortMultipartUpload(
                            abort -> abort.bucket(bucket).key(upload.key()).uploadId(upload.uploadId()));
                }
            }
        } catch (SdkException e) {
            LOGGER.log(
                    System.Logger.Level.WARNING, S3Failures.message("abort abandoned uploads beside", object, "", e));
        }
    }

    /** Uploads the file, increasing the configured part size if necessary to stay within {@link #MAX_PARTS}. */
    CompleteMultipartUploadResponse put(FileHandle file, long sizeBytes, S3Options options) throws IOException {
        int partBytes = Math.toIntExact(Math.max(options.partSizeBytes(), (sizeBytes + MAX_PARTS - 1) / MAX_PARTS));
        String uploadId;
        try {
            uploadId = client.createMultipartUpload(
                            create -> create.bucket(bucket).key(key).checksumAlgorithm(ChecksumAlgorithm.CRC32))
                    .uploadId();
        } catch (SdkException e) {
            throw S3Failures.wrap("start uploading", object, e);
        }
        try {
            List<CompletedPart> parts = putParts(uploadId, file, sizeBytes, partBytes, options.timeoutOf(partBytes));
            return writes.track(
                    "put",
                    object,
                    () -> client.completeMultipartUpload(complete -> complete.bucket(bucket)
                            .key(key)
                            .uploadId(uploadId)
                            .overrideConfiguration(config -> config.apiCallAttemptTimeout(
                                    options.requestTimeout().plus(COMPLETION_TIME)))
                            .multipartUpload(upload -> upload.parts(parts))));
        } catch (SdkException e) {
            IOException failure = S3Failures.wrap("upload a part of", object, e);
            abort(uploadId, failure);
            throw failure;
        } catch (IOException | TarnException e) {
            abort(uploadId, e);
            throw e;
        }
    }

    private List<CompletedPart> putParts(
            String uploadId, FileHandle file, long sizeBytes, int partBytes, Duration timeout) throws IOException {
        List<CompletedPart> parts = new ArrayList<>();
        byte[] buffer = new byte[(int) Math.min(partBytes, sizeBytes)];
        for (long position = 0; position < sizeBytes; position += buffer.length) {
            int length = (int) Math.min(buffer.length, sizeBytes - position);
            if (file.read(position, buffer, 0, length) != length) {
                throw new EOFException("source file was truncated during upload to " + object);
            }
            parts.add(putPart(uploadId, parts.size() + 1, buffer, length, timeout));
        }
        return parts;
    }

    private CompletedPart putPart(String uploadId, int number, byte[] buffer, int length, Duration timeout) {
        String crc32 = S3Checksums.crc32(buffer, length);
        UploadPartResponse response = client.uploadPart(
                part -> part.bucket(bucket)
                        .key(key)
                        .uploadId(uploadId)
                        .partNumber(number)
                        .checksumCRC32(crc32)
                        .overrideConfiguration(config -> config.apiCallAttemptTimeout(timeout)),
                RequestBody.fromContentProvider(
                        () -> new ByteArrayInputStream(buffer, 0, length), length, "application/octet-stream"));
        return CompletedPart.builder()
                .partNumber(number)
                .eTag(response.eTag())
                .checksumCRC32(crc32)
                .build();
    }

    private void abort(String uploadId, Exception failure) {
        try {
            calls.cleanUp(() -> client.abortMultipartUpload(
                    abort -> abort.bucket(bucket).key(key).uploadId(uploadId)));
        } catch (SdkException | IOException | TarnException e) {
            failure.addSuppressed(e);
        }
    }
}
