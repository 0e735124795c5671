package org.tarndb.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.error.TarnException;

class UserKeyTest {
    @Test
    void nodesThatStartTogetherShareOneKey(@TempDir Path home, @TempDir Path otherHome) throws Exception {
        assertEquals(
                1,
                IntStream.range(0, 8)
                        .parallel()
                        .mapToObj(i -> new SameKeyTrust(UserKey.findOrCreate(home, home)).getAcceptedIssuers()[0])
                        .distinct()
                        .count());
        SameKeyTrust trust = new SameKeyTrust(UserKey.findOrCreate(home, home));
        X509Certificate[] own = trust.getAcceptedIssuers();
        own[0].verify(own[0].getPublicKey());
        trust.checkClientTrusted(own, "EC");
        X509Certificate[] other = new SameKeyTrust(UserKey.findOrCreate(otherHome, home)).getAcceptedIssuers();
        assertThrows(CertificateException.class, () -> trust.checkClientTrusted(other, "EC"));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void keyOfAccountWithoutHomeMustBePrivate(@TempDir Path temporary) throws Exception {
        Path home = temporary.resolve("nonexistent");
        Path key = UserKey.findOrCreate(home, temporary);
        assertEquals(temporary, key.getParent().getParent());
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(key.getParent())));
        Files.setPosixFilePermissions(key.getParent(), PosixFilePermissions.fromString("rwxr-xr-x"));
        TarnException error = assertThrows(TarnException.class, () -> UserKey.findOrCreate(home, temporary));
        assertTrue(error.getMessage().contains("other users have access"), error::getMessage);
    }
}
