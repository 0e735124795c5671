package org.tarndb.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.ScramVerifier;
import org.tarndb.planner.api.Session;
import org.tarndb.storage.env.EncryptionKey;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The first password of the administrator, which comes from {@code TARN_PASSWORD}, from a file, or is generated. */
final class InitialPassword implements AutoCloseable {
    private static final String ADMINISTRATOR = "tarn";
    private static final int RANDOM_BYTES = 16;

    private final Session session;
    private final @Nullable Path configuredFile;
    private volatile @Nullable Path usedFile;
    private volatile boolean deferred;

    InitialPassword(Session session, @Nullable Path file) {
        this.session = session;
        this.configuredFile = file;
    }

    /** Sets the password unless there is one. Returns false if it is still missing, because this node is not the leader. */
    boolean ensure() {
        // A node leads only after it has replayed its log, so the role must be read before the password.
        boolean isFollower = "on".equals(session.setting("in_hot_standby"));
        if (session.passwordVerifier(ADMINISTRATOR) != null) {
            deferred = false;
            return true;
        }
        String password = System.getenv().getOrDefault("TARN_PASSWORD", "");
        EncryptionKey.requireDecoded(password, "TARN_PASSWORD");
        if (isFollower) {
            deferred = true;
            return false;
        }
        ScramVerifier verifier = ScramVerifier.of(
                password.isEmpty() ? readOrGenerate() : password,
                Scram.randomBytes(ScramVerifier.SALT_BYTES),
                ScramVerifier.DEFAULT_ITERATIONS);
        session.execute(
                session.prepare("ALTER USER " + ADMINISTRATOR + " PASSWORD '" + verifier + "'"), new Parameters(0), 0);
        deferred = false;
        return true;
    }

    /** Returns whether a cluster node is still waiting for the first password, and so cannot judge a login. */
    boolean isPending() {
        return deferred && session.passwordVerifier(ADMINISTRATOR) == null;
    }

    /** Returns whether the password is pending, and neither the environment nor a file has supplied it. */
    boolean awaitsFile() {
        return deferred
                && System.getenv().getOrDefault("TARN_PASSWORD", "").isEmpty()
                && (configuredFile == null || !Files.exists(configuredFile));
    }

    List<String> warnings() {
        return usedFile == null
                ? List.of()
                : List.of("the password of user \"" + ADMINISTRATOR + "\" is in " + usedFile);
    }

    private String readOrGenerate() {
        try {
            Path file = configuredFile != null ? configuredFile : usedFile;
            if (file == null) {
                file = Files.createTempFile("tarn-", ".password");
                file.toFile().deleteOnExit(); // A named in-memory database usually stays open until then.
            }
            usedFile = file;
            String password = Files.exists(file)
                    ? Files.readString(file).lines().findFirst().orElse("")
                    : "";
            return password.isEmpty() ? generate(file.toAbsolutePath()) : password;
        } catch (IOException e) {
            throw new TarnException(ErrorCode.IO_ERROR, "could not access the password file: " + e, e);
        }
    }

    /** Writes a password durably, so that a crash cannot leave the database with an unknown one. */
    private static String generate(Path file) throws IOException {
        String password = HexFormat.of().formatHex(Scram.randomBytes(RANDOM_BYTES));
        Path directory = Objects.requireNonNull(file.getParent());
        Path temporary = Files.createTempFile(directory, "password", ".tmp"); // Only its owner can read it.
        try {
            Files.writeString(temporary, password + "\n", StandardOpenOption.SYNC);
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
        FileSystem.local().syncDirectory(directory);
        return password;
    }

    /** Deletes the temporary file of an in-memory database. */
    @Override
    public void close() {
        Path file = usedFile;
        if (configuredFile == null && file != null) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                Listener.LOG.log(System.Logger.Level.WARNING, "could not delete the password file", e);
            }
        }
    }
}
