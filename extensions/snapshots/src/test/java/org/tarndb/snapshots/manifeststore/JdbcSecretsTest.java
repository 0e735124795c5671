package org.tarndb.snapshots.manifeststore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.SQLException;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that passwords do not appear in exceptions or their causes. */
class JdbcSecretsTest {
    private static final String SECRET = "hunter2%2F";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:nobody:db;password=" + SECRET,
                "jdbc:nobody://user:" + SECRET + "@host/db",
                "jdbc:h2:mem:x;NO_SUCH_SETTING=1;PASSWORD=" + SECRET,
                "jdbc:h2:file:relative;PASSWORD=" + SECRET,
                "jdbc:postgresql://localhost:1/db?user=u&password=" + SECRET,
                "jdbc:postgresql://u:" + SECRET + "@localhost:1/db"
            })
    void redactsPasswordInUrl(String url) {
        JdbcManifestStoreOptions options = JdbcManifestStoreOptions.defaults().withAttempts(1);
        IOException failed =
                assertThrows(IOException.class, () -> JdbcManifestStore.open(url, Database.noProperties(), options));
        assertHidden(failed);
    }

    @Test
    void checksCyclicExceptionChain() {
        SQLException first = new SQLException("first");
        first.addSuppressed(new SQLException("second", first));
        assertSame(first, SecretRedactor.of("jdbc:h2:x", new Properties()).redact(first));
    }

    @Test
    void redactsPasswordInProperties() {
        Properties properties = new Properties();
        properties.setProperty("user", "u");
        properties.setProperty("password", SECRET);
        SQLException e = new SQLException("login with " + SECRET + " failed", "28000", new IOException(SECRET));
        e.setNextException(new SQLException("again " + SECRET));
        assertHidden(SecretRedactor.of("jdbc:x", properties).redact(e));
    }

    @Test
    void redactsUrlWithUnknownPasswordSyntax() {
        String url = "jdbc:oracle:thin:scott/hunter2@host";
        assertHidden(SecretRedactor.of(url, new Properties()).redact(new SQLException("invalid URL " + url)));
    }

    @Test
    void redactsSecretInCause() {
        SQLException e = new SQLException("harmless", "08001", new IOException("token: " + SECRET));
        assertHidden(SecretRedactor.of("jdbc:other:", Database.noProperties()).redact(e));
        SQLException next = new SQLException("harmless", "08001");
        next.setNextException(new SQLException("pwd=" + SECRET));
        assertHidden(SecretRedactor.of("jdbc:other:", Database.noProperties()).redact(next));
    }

    @Test
    void preservesExceptionWithoutSecrets() {
        SQLException e = new SQLException("connection refused", "08001", 7, new IOException("reset by peer"));
        assertSame(e, SecretRedactor.of("jdbc:other:", Database.noProperties()).redact(e));
        assertEquals(
                "s3://bucket/a/ at host:5432, user=u",
                SecretRedactor.of("jdbc:other:", Database.noProperties())
                        .redact("s3://bucket/a/ at host:5432, user=u"));
    }

    private static void assertHidden(Throwable failure) {
        StringWriter text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text));
        assertFalse(text.toString().contains("hunter2"), text.toString());
        assertTrue(text.toString().contains("***") || !text.toString().contains("assword="), text.toString());
    }
}
