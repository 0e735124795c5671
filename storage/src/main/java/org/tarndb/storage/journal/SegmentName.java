package org.tarndb.storage.journal;

import java.io.File;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tarndb.storage.env.FileSystem;

/** A segment's file name, which contains its sequence number and the lowest CSN that it may hold. */
record SegmentName(Path path, long sequence, long firstCsn) {
    private static final Pattern PATTERN = Pattern.compile("(\\d{10,19})-(\\d{1,19})\\.journal");
    private static final String TEMPORARY_SUFFIX = ".tmp";

    static SegmentName of(Path directory, long sequence, long firstCsn) {
        return new SegmentName(
                directory.resolve(String.format(Locale.ROOT, "%010d-%d.journal", sequence, firstCsn)),
                sequence,
                firstCsn);
    }

    /** Returns a glob for the segment numbered {@code sequence + offset}, for use in error messages. */
    String siblingPattern(int offset) {
        return path.getParent() + File.separator + String.format(Locale.ROOT, "%010d-*.journal", sequence + offset);
    }

    /** Returns a glob for all segments in a directory, for use in error messages. */
    static String pattern(Path directory) {
        return directory + File.separator + "*.journal";
    }

    /** Returns the path that is used until the segment's header is durable. */
    Path temporaryPath() {
        return path.resolveSibling(path.getFileName() + TEMPORARY_SUFFIX);
    }

    /** Lists the segments in sequence order, ignoring other files. */
    static List<SegmentName> list(FileSystem files, Path directory) {
        return files.list(directory).stream()
                .flatMap(SegmentName::parse)
                .sorted(Comparator.comparingLong(SegmentName::sequence))
                .toList();
    }

    /** Lists the temporary files left by interrupted segment creation. */
    static List<Path> listTemporary(FileSystem files, Path directory) {
        return files.list(directory).stream()
                .filter(path -> path.toString().endsWith(".journal" + TEMPORARY_SUFFIX))
                .toList();
    }

    private static Stream<SegmentName> parse(Path path) {
        Matcher matcher = PATTERN.matcher(String.valueOf(path.getFileName()));
        return matcher.matches()
                ? Stream.of(new SegmentName(path, Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2))))
                : Stream.empty();
    }
}
