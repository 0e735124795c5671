package org.tarndb.storage.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * The type of a {@link FileSection}.
 *
 * @param magic the eight Latin-1 characters that start the section
 * @param version the format version that this release reads and writes
 * @param description a name for error messages, such as "journal segment"
 */
public record SectionType(String magic, int version, String description) {
    static final int MAGIC_BYTES = 8;

    public SectionType {
        if (magic.length() != MAGIC_BYTES) {
            throw new IllegalArgumentException(magic);
        }
    }

    byte[] magicBytes() {
        return magic.getBytes(ISO_8859_1);
    }
}
