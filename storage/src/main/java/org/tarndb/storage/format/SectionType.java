package org.tarndb.storage.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * The type of a {@link FileSection}.
 *
 * @param magic the eight Latin-1 characters that start the section
 * @param oldestVersion the lowest format version that this release reads
 * @param version the format version that this release writes
 * @param description a name for error messages, such as "journal segment"
 */
public record SectionType(String magic, int oldestVersion, int version, String description) {
    static final int MAGIC_BYTES = 8;

    public SectionType {
        if (magic.length() != MAGIC_BYTES) {
            throw new IllegalArgumentException(magic);
        }
    }

    public SectionType(String magic, int version, String description) {
        this(magic, version, version, description);
    }

    byte[] magicBytes() {
        return magic.getBytes(ISO_8859_1);
    }
}
