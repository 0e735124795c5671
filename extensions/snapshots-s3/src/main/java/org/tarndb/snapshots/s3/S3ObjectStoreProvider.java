package org.tarndb.snapshots.s3;

import java.net.URI;
import java.util.Map;
import java.util.Set;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.objectstore.ObjectStoreProvider;
import org.tarndb.storage.env.Env;

/**
 * Opens object stores at {@code s3://bucket/prefix/}. The options are:
 *
 * <ul>
 *   <li>{@code endpoint}: the URL of an S3-compatible service.
 *   <li>{@code region}: defaults to the SDK's region chain, or to us-east-1 if an endpoint is set.
 *   <li>{@code path_style}: if true, the bucket name goes in the path instead of the host name.
 *   <li>{@code part_size}: the multipart upload part size in bytes; at least 5 MiB, 16 MiB by default. One part is held
 *       in memory.
 *   <li>{@code request_timeout}: the timeout of one attempt in seconds, 30 by default. One second is added for every
 *       128 KiB transferred.
 *   <li>{@code attempts}: the maximum number of attempts for an idempotent request, 3 by default.
 *   <li>{@code access_key_id} and {@code secret_access_key}: replace the AWS SDK's default credential chain.
 * </ul>
 *
 * <p>The principal needs s3:GetObject, s3:PutObject, s3:DeleteObject, s3:AbortMultipartUpload and s3:ListBucket.
 * Without s3:ListBucket, S3 reports a missing object as access denied.
 */
public final class S3ObjectStoreProvider implements ObjectStoreProvider {
    /** Called by {@link java.util.ServiceLoader}. */
    public S3ObjectStoreProvider() {}

    @Override
    public Set<String> schemes() {
        return Set.of(S3Location.SCHEME);
    }

    @Override
    public void check(URI location, Map<String, String> options) {
        S3Location.of(location);
        S3Options.of(options);
    }

    @Override
    public ObjectStore open(URI location, Map<String, String> options, Env env) {
        S3Location s3Location = S3Location.of(location);
        S3Options parsed = S3Options.of(options);
        return new S3ObjectStore(s3Location, S3Clients.open(parsed, s3Location), parsed, env);
    }
}
