package org.tarndb.snapshots.s3;

import java.io.EOFException;
import java.io.IOException;
import java.net.URI;
import java.util.Objects;
import org.tarndb.snapshots.objectstore.ObjectNotFoundException;
import org.tarndb.snapshots.objectstore.ObjectReader;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.ResponseTransformer;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;

/** Reads an object with ranged GET requests. The tail of the object is fetched on open and served from memory. */
final class S3ObjectReader implements ObjectReader {
    private final S3Client client;
    private final GetObjectRequest baseRequest;
    private final URI object;
    private final long sizeBytes;
    private final byte[] tail;
    private final S3Options options;

    /**
     * The last bytes of an object.
     *
     * @param sizeBytes the size of the whole object
     */
    record Tail(long sizeBytes, byte[] bytes) {
        static final Tail EMPTY = new Tail(0, new byte[0]);

        /** Parses a response. A server that does not support ranges returns the whole object. */
        static Tail of(GetObjectResponse response, byte[] bytes) {
            String range = response.contentRange(); // The format is "bytes 100-199/200" (RFC 9110, section 14.4).
            return new Tail(
                    range == null ? bytes.length : Long.parseLong(range.substring(range.indexOf('/') + 1)), bytes);
        }
    }

    S3ObjectReader(S3Client client, GetObjectRequest baseRequest, URI object, Tail tail, S3Options options) {
        this.client = client;
        this.baseRequest = baseRequest;
        this.object = object;
        this.sizeBytes = tail.sizeBytes();
        this.tail = tail.bytes();
        this.options = options;
    }

    @Override
    public long sizeBytes() {
        return sizeBytes;
    }

    @Override
    public void readFully(long position, byte[] target, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, target.length);
        if (position < 0 || length > sizeBytes - position) {
            throw new EOFException(
                    object + " has " + sizeBytes + " bytes, " + length + " were requested at offset " + position);
        }
        long tailStart = sizeBytes - tail.length;
        if (position >= tailStart) {
            System.arraycopy(tail, Math.toIntExact(position - tailStart), target, offset, length);
        } else {
            // Fetch only the bytes before the cached tail.
            int missing = (int) Math.min(length, tailStart - position);
            get(position, target, offset, missing);
            System.arraycopy(tail, 0, target, offset + missing, length - missing);
        }
    }

    private void get(long position, byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return;
        }
        GetObjectRequest request = baseRequest.toBuilder()
                .range("bytes=" + position + "-" + (position + length - 1))
                .overrideConfiguration(config -> config.apiCallAttemptTimeout(options.timeoutOf(length)))
                .build();
        try {
            client.getObject(request, into(target, offset, length));
        } catch (NoSuchKeyException e) {
            throw new ObjectNotFoundException(object);
        } catch (SdkException e) {
            throw S3Failures.wrap("read", object, e);
        }
    }

    /** Returns a transformer that fills the buffer and makes the SDK retry a truncated response. */
    private static ResponseTransformer<GetObjectResponse, Integer> into(byte[] target, int offset, int length) {
        return (response, stream) -> {
            if (response.contentLength() != length) {
                throw SdkException.builder()
                        .message("requested " + length + " bytes but received " + response.contentLength())
                        .build();
            }
            int count = stream.readNBytes(target, offset, length);
            if (count < length) {
                throw RetryableException.create("response ended after " + count + " of " + length + " bytes");
            }
            return count;
        };
    }

    @Override
    public void close() {}
}
