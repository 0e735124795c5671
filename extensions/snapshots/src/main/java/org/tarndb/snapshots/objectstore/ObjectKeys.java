package org.tarndb.snapshots.objectstore;

import java.net.URI;
import java.net.URISyntaxException;

/** Validation and encoding of object keys. */
public final class ObjectKeys {
    /** The name prefix reserved for temporary files. */
    static final String TEMPORARY = ".tarn-tmp-";

    private ObjectKeys() {}

    /**
     * Validates a key and returns it. The same rules apply to all stores.
     *
     * @throws IllegalArgumentException if the key contains U+0000, or a segment that is empty, ".", ".." or reserved
     *     for temporary files
     */
    public static String check(String key) {
        if (key.indexOf('\0') >= 0) {
            throw new IllegalArgumentException("object key must not contain U+0000");
        }
        for (String part : key.split("/", -1)) {
            if (part.isEmpty() || part.equals(".") || part.equals("..")) {
                throw new IllegalArgumentException("invalid object key \"" + key + "\"");
            }
            if (part.startsWith(TEMPORARY)) {
                throw new IllegalArgumentException("object key \"" + key + "\" uses reserved prefix " + TEMPORARY);
            }
        }
        return key;
    }

    /** Percent-encodes a key as a relative URI path (RFC 3986, section 3.3). */
    static String encode(String key) {
        try {
            return new URI(null, null, "/" + check(key), null).getRawPath().substring(1);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("invalid object key \"" + key + "\"", e);
        }
    }
}
