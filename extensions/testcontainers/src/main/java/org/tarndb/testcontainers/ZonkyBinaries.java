package org.tarndb.testcontainers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zonky.test.db.postgres.embedded.PgBinaryResolver;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

/**
 * The programs with which zonky's {@code EmbeddedPostgres} starts Tarn in this JVM instead of PostgreSQL:
 *
 * <pre>{@code
 * EmbeddedPostgres.builder().setPgBinaryResolver(ZonkyBinaries.INSTANCE).start()
 * }</pre>
 *
 * <p>The programs are shell scripts, so they do not run on Windows. As with PostgreSQL, the port admits local clients
 * without a password. The data is in memory, unless the builder sets a data directory. Thread-safe.
 */
public enum ZonkyBinaries implements PgBinaryResolver {
    /** The only instance, for which zonky unpacks the programs once. */
    INSTANCE;

    @Override
    public InputStream getPgBinary(String system, String machineHardware) throws IOException {
        if (system.equals("Windows")) {
            throw new UnsupportedOperationException(
                    "ZonkyBinaries requires a POSIX shell; use TarnContainer on Windows");
        }
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar =
                new TarArchiveOutputStream(new XZOutputStream(archive, new LZMA2Options(0)))) {
            for (Map.Entry<String, String> program : Map.of(
                            "bin/initdb",
                            "#!/bin/sh\n",
                            "bin/pg_ctl",
                            PgCtl.start().script())
                    .entrySet()) {
                byte[] content = program.getValue().getBytes(UTF_8);
                TarArchiveEntry entry = new TarArchiveEntry(program.getKey());
                entry.setSize(content.length);
                tar.putArchiveEntry(entry);
                tar.write(content);
                tar.closeArchiveEntry();
            }
        }
        return new ByteArrayInputStream(archive.toByteArray());
    }
}
