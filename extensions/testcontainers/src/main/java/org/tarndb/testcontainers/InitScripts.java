package org.tarndb.testcontainers;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.tarndb.server.TestServer;
import org.tarndb.storage.type.Utf8;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.MountableFile;

/** The files in the directory whose scripts PostgreSQL's Docker image runs at its first start. Not thread-safe. */
final class InitScripts {
    private static final String DIRECTORY = "/docker-entrypoint-initdb.d/";

    private final Map<String, String> scriptsByName = new TreeMap<>();

    /** Adds the scripts that a file or directory supplies when it is copied or bound to a path in the container. */
    void add(Transferable source, String containerPath) throws IOException {
        String target = ("/" + containerPath + "/").replaceAll("/+(\\./)?", "/");
        if (!target.startsWith(DIRECTORY)) {
            return;
        }
        String name = target.substring(DIRECTORY.length()).replaceFirst("/$", "");
        if (!(source instanceof MountableFile file)) {
            add(name, source.getBytes());
            return;
        }
        Path path = Path.of(file.getResolvedPath());
        if (!Files.isDirectory(path)) {
            add(name.isEmpty() ? String.valueOf(path.getFileName()) : name, Files.readAllBytes(path));
        } else if (name.isEmpty()) {
            try (DirectoryStream<Path> children = Files.newDirectoryStream(path, Files::isRegularFile)) {
                for (Path child : children) {
                    add(String.valueOf(child.getFileName()), Files.readAllBytes(child));
                }
            }
        }
    }

    /** Ignores the same files as the image. */
    private void add(String name, byte[] content) throws IOException {
        if (name.contains("/") || name.startsWith(".")) {
            return;
        }
        if (name.endsWith(".sql")) {
            scriptsByName.put(name, Utf8.decodeStrictly(ByteBuffer.wrap(content)));
        } else if (name.endsWith(".sql.gz")) {
            try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(content))) {
                scriptsByName.put(name, Utf8.decodeStrictly(ByteBuffer.wrap(in.readAllBytes())));
            }
        } else if (name.matches(".*\\.(sh|sql\\.xz|sql\\.zst)")) {
            throw new UnsupportedOperationException(
                    "init script " + name + " is not supported; convert it to a .sql or .sql.gz file");
        }
    }

    /** Runs the scripts in the order of their names, each in its own session. */
    void run(TestServer server, String user, String database) {
        scriptsByName.forEach((name, text) -> {
            try (PsqlScript script = new PsqlScript(server, user, database, name, text)) {
                script.run();
            }
        });
    }
}
