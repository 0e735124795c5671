package org.tarndb.snapshots.s3;

import java.net.URI;
import org.tarndb.snapshots.objectstore.ObjectKeys;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A bucket and a key prefix.
 *
 * @param uri the location, ending with a slash
 * @param prefix the prefix of every key; empty or ending with a slash
 */
record S3Location(URI uri, String bucket, String prefix) {
    static final String SCHEME = "s3";

    static S3Location of(URI location) {
        String bucket = location.getRawAuthority();
        String path = location.getPath();
        if (bucket == null || bucket.contains("@") || bucket.contains(":") || path == null) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "invalid S3 location")
                    .withHint("Use the form s3://bucket/path/, without user information or a port.");
        }
        String directory = path.endsWith("/") ? path : path + "/";
        String prefix = directory.substring(1);
        if (!prefix.isEmpty()) {
            checkPrefix(prefix.substring(0, prefix.length() - 1));
        }
        String text = location.toString();
        return new S3Location(URI.create(text.endsWith("/") ? text : text + "/"), bucket, prefix);
    }

    private static void checkPrefix(String prefix) {
        try {
            ObjectKeys.check(prefix);
        } catch (IllegalArgumentException e) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "invalid S3 path \"" + prefix + "\"", e);
        }
    }

    /** Returns the key relative to the bucket. */
    String fullKey(String key) {
        return prefix + ObjectKeys.check(key);
    }
}
