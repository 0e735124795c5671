package org.tarndb.snapshots.manifest;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A naming scheme for manifests, relative to the table location.
 *
 * <p>The <em>final path</em> depends only on the version. A <em>staging path</em> appends a hyphen and a UUID so that
 * readers do not mistake it for a manifest. <em>Detached</em> versions have the top bit set, lie outside the version
 * sequence and are never the latest.
 */
public enum ManifestNaming {
    /** Iceberg file system tables, as read by {@code HadoopTables}: {@code metadata/v3.metadata.json}. */
    ICEBERG_PATHS("metadata/") {
        @Override
        String nameOf(long version) {
            if (isDetached(version)) {
                throw new IllegalArgumentException(
                        "Iceberg tables do not support detached version " + Long.toUnsignedString(version));
            }
            return "v" + version + ".metadata.json";
        }

        @Override
        OptionalLong versionOfName(String name) {
            return number(name, "v", ".metadata.json");
        }

        /** Excludes Iceberg's Avro files, whose names start with "snap-" or a hexadecimal digit. */
        @Override
        String versionsPrefix() {
            return directory() + "v";
        }

        @Override
        public Optional<String> hintPath() {
            return Optional.of(directory() + "version-hint.text");
        }
    },

    /** Lance V1: {@code _versions/3.manifest}. */
    LANCE_V1("_versions/") {
        @Override
        String nameOf(long version) {
            return isDetached(version) ? detachedName(version) : version + MANIFEST;
        }

        @Override
        OptionalLong versionOfName(String name) {
            OptionalLong version = number(name, "", MANIFEST);
            return version.isPresent() ? version : detachedVersion(name);
        }
    },

    /** Lance V2: {@code 2^64 - 1 - version} in 20 digits, so that the latest version is listed first. */
    LANCE_V2("_versions/") {
        @Override
        String nameOf(long version) {
            return isDetached(version)
                    ? detachedName(version)
                    : "0".repeat(20 - Long.toUnsignedString(~version).length())
                            + Long.toUnsignedString(~version)
                            + MANIFEST;
        }

        @Override
        OptionalLong versionOfName(String name) {
            Matcher inverted = INVERTED.matcher(name);
            if (!inverted.matches()) {
                return detachedVersion(name);
            }
            OptionalLong number = unsigned(inverted.group(1));
            return number.isPresent() && isDetached(number.getAsLong())
                    ? OptionalLong.of(~number.getAsLong())
                    : OptionalLong.empty();
        }
    };

    private static final String MANIFEST = ".manifest";
    private static final Pattern INVERTED = Pattern.compile("([0-9]{20})\\.manifest");
    private static final Pattern STAGING =
            Pattern.compile("(.+)-[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}");

    private final String directory;

    ManifestNaming(String directory) {
        this.directory = directory;
    }

    /** Returns the manifest directory relative to the table, with a trailing slash. */
    public String directory() {
        return directory;
    }

    /** Returns the narrowest prefix that lists all versions. */
    String versionsPrefix() {
        return directory;
    }

    /**
     * Returns the final path of a version.
     *
     * @throws IllegalArgumentException if the version is detached and the scheme does not support that
     */
    public String finalPath(long version) {
        return directory + nameOf(version);
    }

    /** Returns a path that holds a manifest until its version is finalized. */
    public String stagingPath(long version, UUID unique) {
        return finalPath(version) + "-" + unique;
    }

    /** Parses the version from a final path. Returns empty for any other path. */
    public OptionalLong versionOf(String path) {
        return path.startsWith(directory) ? versionOfName(path.substring(directory.length())) : OptionalLong.empty();
    }

    /** Parses the version from a staging path. Returns empty for any other path. */
    public OptionalLong stagedVersionOf(String path) {
        Matcher staging = STAGING.matcher(path);
        return staging.matches() ? versionOf(staging.group(1)) : OptionalLong.empty();
    }

    /** Returns the path of the latest-version hint, if the scheme has one. The file may be stale or missing. */
    public Optional<String> hintPath() {
        return Optional.empty();
    }

    /** Returns this scheme followed by the other schemes that share its directory. */
    public List<ManifestNaming> alternatives() {
        return switch (this) {
            case ICEBERG_PATHS -> List.of(this);
            case LANCE_V1 -> List.of(this, LANCE_V2);
            case LANCE_V2 -> List.of(this, LANCE_V1);
        };
    }

    /** Returns the scheme among {@link #alternatives} in which the path is a final path. */
    Optional<ManifestNaming> schemeOf(String path) {
        return alternatives().stream()
                .filter(naming -> naming.versionOf(path).isPresent())
                .findFirst();
    }

    /** Returns whether the version lies outside the regular sequence. */
    public static boolean isDetached(long version) {
        return version < 0;
    }

    public static List<ManifestNaming> all() {
        return Arrays.asList(values());
    }

    abstract String nameOf(long version);

    abstract OptionalLong versionOfName(String name);

    private static String detachedName(long version) {
        return "d" + Long.toUnsignedString(version) + MANIFEST;
    }

    private static OptionalLong detachedVersion(String name) {
        OptionalLong version = unsignedBetween(name, "d", MANIFEST);
        return version.isPresent() && isDetached(version.getAsLong()) ? version : OptionalLong.empty();
    }

    /** Parses a non-detached version without leading zeros. */
    private static OptionalLong number(String name, String prefix, String suffix) {
        OptionalLong version = unsignedBetween(name, prefix, suffix);
        return version.isPresent() && !isDetached(version.getAsLong()) ? version : OptionalLong.empty();
    }

    private static OptionalLong unsignedBetween(String name, String prefix, String suffix) {
        if (!name.startsWith(prefix) || !name.endsWith(suffix) || name.length() < prefix.length() + suffix.length()) {
            return OptionalLong.empty();
        }
        String digits = name.substring(prefix.length(), name.length() - suffix.length());
        OptionalLong number = unsigned(digits);
        return number.isPresent() && Long.toUnsignedString(number.getAsLong()).equals(digits)
                ? number
                : OptionalLong.empty();
    }

    private static OptionalLong unsigned(String digits) {
        if (digits.isEmpty() || digits.length() > 20 || !digits.chars().allMatch(c -> c >= '0' && c <= '9')) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(Long.parseUnsignedLong(digits));
        } catch (NumberFormatException e) {
            return OptionalLong.empty(); // 2^64 or more
        }
    }
}
