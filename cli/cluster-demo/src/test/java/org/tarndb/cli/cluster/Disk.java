package org.tarndb.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;

/**
 * The faults of a node's disk. The preloaded library {@code disk.c} shares these files with this class:
 *
 * <pre>
 *   names       tab-separated lines: the operation, its path, the new path of a rename, and a link to a replaced file
 *   dataINODE   the unsynced writes: offset, length and earlier file size as 8 bytes each, and the earlier bytes
 *   hang        makes all syncs wait
 *   failing     makes some syncs wait forever, which then create the file "failed"
 * </pre>
 */
record Disk(LocalNode node) {
    private static final int SECTOR_BYTES = 512;

    /** Compiles the library and preloads it into the nodes. */
    static void install(LocalCluster cluster, Path directory) throws IOException, InterruptedException {
        Path source = directory.resolve("disk.c");
        try (InputStream text = Objects.requireNonNull(Disk.class.getResourceAsStream("disk.c"))) {
            Files.copy(text, source);
        }
        String library = directory.resolve("disk.so").toString();
        Process compiler = new ProcessBuilder("cc", "-shared", "-fPIC", "-o", library, source.toString())
                .inheritIO()
                .start();
        assertEquals(0, compiler.waitFor());
        for (LocalNode node : cluster.nodes()) {
            node.addEnvironment(Map.of(
                    "LD_PRELOAD", library,
                    "DISK_ROOT", node.directory().toString(),
                    "DISK_STATE",
                            Files.createDirectory(new Disk(node).state("")).toString()));
        }
    }

    private Path state(String name) {
        return node.directory().resolveSibling(node.name() + ".disk").resolve(name);
    }

    void hang() throws IOException {
        Files.createFile(state("hang"));
    }

    void resume() throws IOException {
        Files.delete(state("hang"));
    }

    /** Stops the node in one of its next syncs, where a power loss does the most harm. */
    void beginPowerLoss() throws IOException {
        Files.createFile(state("failing"));
    }

    boolean isStuckInSync() {
        return Files.exists(state("failed"));
    }

    /** Kills the node, and undoes a random part of the changes that it has not synced. */
    void cutPower(Random random) throws IOException {
        node.kill();
        undoNames(random);
        for (Path file : files(node.directory(), ".*")) {
            Path writes = state("data" + Files.getAttribute(file, "unix:ino"));
            if (Files.exists(writes)) {
                undoWrites(file, Files.readAllBytes(writes), random);
            }
        }
        settle();
    }

    /** Makes all changes of a stopped node count as synced. */
    void settle() throws IOException {
        for (Path file : files(state(""), ".*")) {
            Files.delete(file);
        }
    }

    /** Undoes the last few unsynced changes of each directory. */
    private void undoNames(Random random) throws IOException {
        Map<Path, List<String[]>> unsynced = new HashMap<>();
        for (String line : Files.exists(state("names")) ? Files.readAllLines(state("names")) : List.<String>of()) {
            String[] fields = line.split("\t", -1);
            if (fields.length == 4 && fields[0].equals("sync")) {
                unsynced.remove(Path.of(fields[1]));
            } else if (fields.length == 4) {
                unsynced.computeIfAbsent(Path.of(fields[1]).getParent(), key -> new ArrayList<>())
                        .add(fields);
            }
        }
        for (List<String[]> changes : unsynced.values()) {
            int kept = random.nextBoolean() ? 0 : random.nextInt(changes.size() + 1);
            for (int i = changes.size() - 1; i >= kept; i--) {
                undo(changes.get(i));
            }
        }
    }

    /** Undoes a change, which the node may not have reached. */
    private static void undo(String[] change) throws IOException {
        Path path = Path.of(change[1]);
        Path target = change[2].isEmpty() ? path : Path.of(change[2]);
        if (change[0].equals("create")) {
            Files.deleteIfExists(path);
        } else if (!Files.exists(path) && Files.exists(target)) {
            Files.move(target, path);
        }
        if (!change[3].isEmpty() && Files.isDirectory(target.resolveSibling(""))) {
            Files.move(Path.of(change[3]), target, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** Returns random sectors, and possibly the size, to their state before some or all of the writes. */
    private static void undoWrites(Path path, byte[] records, Random random) throws IOException {
        ByteBuffer writes = ByteBuffer.wrap(records).order(ByteOrder.nativeOrder());
        List<Integer> starts = new ArrayList<>();
        for (int at = 0; at + 24 <= writes.limit() && at + 24 + writes.getLong(at + 8) <= writes.limit(); ) {
            starts.add(0, at);
            at += 24 + (int) writes.getLong(at + 8);
        }
        int lossPercent = List.of(10, 50, 100).get(random.nextInt(3));
        Map<Long, Boolean> lost = new HashMap<>();
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            for (int at : starts) {
                long offset = writes.getLong(at);
                long end = Math.min(offset + writes.getLong(at + 8), file.length());
                for (long from = offset; from < end; from += SECTOR_BYTES - from % SECTOR_BYTES) {
                    if (lost.computeIfAbsent(from / SECTOR_BYTES, sector -> random.nextInt(100) < lossPercent)) {
                        file.seek(from);
                        file.write(records, at + 24 + (int) (from - offset), (int)
                                Math.min(end - from, SECTOR_BYTES - from % SECTOR_BYTES));
                    }
                }
                if (random.nextInt(4) == 0) {
                    file.setLength(Math.min(file.length(), writes.getLong(at + 16)));
                }
            }
        }
    }

    /** Truncates, zeroes or deletes some of a stopped node's files whose names match, and returns what it did. */
    String damage(String pattern, Random random) throws IOException {
        settle();
        List<Path> files = files(node.directory(), pattern);
        StringBuilder description = new StringBuilder();
        for (int i = 0; i < files.size(); i++) {
            if (i == files.size() - 1 || random.nextInt(3) == 0) {
                description
                        .append(", ")
                        .append(damage(files.get(i), random))
                        .append(files.get(i).getFileName());
            }
        }
        return description.toString();
    }

    private static String damage(Path file, Random random) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int used = bytes.length;
        while (used > 0 && bytes[used - 1] == 0) {
            used--;
        }
        int offset = random.nextInt(4) == 0 ? 0 : random.nextInt(used + 1);
        switch (random.nextInt(3)) {
            case 0 -> {
                Files.delete(file);
                return "deleted ";
            }
            case 1 -> {
                Files.write(file, Arrays.copyOf(bytes, offset));
                return "truncated ";
            }
            default -> {
                Arrays.fill(bytes, offset, random.nextBoolean() ? used : Math.min(used, offset + 64), (byte) 0);
                Files.write(file, bytes);
                return "zeroed ";
            }
        }
    }

    private static List<Path> files(Path directory, String pattern) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> Files.isRegularFile(file)
                            && file.getFileName().toString().matches(pattern))
                    .sorted()
                    .toList();
        }
    }
}
