package org.tarndb.storage.env;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Tests encrypted files against a plain model, against their specification, and against an attacker. */
class EncryptedFileSystemTest {
    private static final int PAGE = 4096;
    private static final int STORED = PAGE + 44;
    private static final Path FILE = Path.of("/d/file").toAbsolutePath();
    private static final String KEY = "0f".repeat(32);

    private final Random random = new Random(1);
    private final SimulatedFileSystem disk = new SimulatedFileSystem();
    private final Encryption encryption = Encryption.create(new EncryptionKey(KEY, null), random::nextLong, keys -> {});
    private final FileSystem files = encryption.protect(disk);

    EncryptedFileSystemTest() {
        disk.createDirectories(Path.of("/d").toAbsolutePath());
    }

    private byte[] create(Path path, int length) {
        byte[] content = new byte[length];
        random.nextBytes(content);
        try (FileHandle file = files.open(path, OpenMode.CREATE)) {
            file.write(0, content, 0, length);
        }
        return content;
    }

    private byte[] readPage(int page) {
        byte[] content = new byte[PAGE];
        try (FileHandle file = files.open(FILE, OpenMode.READ)) {
            return Arrays.copyOf(content, file.read((long) page * PAGE, content, 0, PAGE));
        }
    }

    private void assertCorrupted(byte[] stored, int page) {
        disk.setContents(FILE, stored);
        assertEquals(
                ErrorCode.FILE_CORRUPTED,
                assertThrows(TarnException.class, () -> readPage(page)).code());
    }

    /** Returns a number up to a limit, which is often at or next to a page boundary. */
    private int upTo(int limit) {
        int number = random.nextInt(limit + 1);
        return random.nextBoolean()
                ? number
                : Math.max(0, Math.min(limit, number / PAGE * PAGE + random.nextInt(3) - 1));
    }

    @Test
    void behavesLikePlainFileAndNeverRepeatsNonce() {
        SimulatedBytes model = new SimulatedBytes();
        Set<ByteBuffer> pages = new HashSet<>();
        Set<ByteBuffer> nonces = new HashSet<>();
        create(FILE, 0);
        for (int round = 0; round < 30; round++) {
            try (FileHandle file = files.open(FILE, OpenMode.READ_WRITE)) {
                for (int step = 0; step < 4; step++) {
                    byte[] bytes = new byte[3 + upTo(random.nextInt(8) == 0 ? 20 * PAGE : 2 * PAGE)];
                    random.nextBytes(bytes);
                    int position = upTo(model.size());
                    if (random.nextInt(5) == 0) {
                        file.truncate(position);
                        model.truncate(position);
                    } else {
                        file.write(position, bytes, 3, bytes.length - 3);
                        model.write(position, bytes, 3, bytes.length - 3);
                    }
                    assertEquals(model.size(), file.size());
                    position = upTo(model.size() + PAGE);
                    byte[] expected = bytes.clone();
                    assertEquals(
                            model.read(position, expected, 3, bytes.length - 3),
                            file.read(position, bytes, 3, bytes.length - 3));
                    assertArrayEquals(expected, bytes);
                    byte[] stored = disk.contents(FILE);
                    assertEquals(Encryption.storedBytes(model.size()), stored.length);
                    for (int start = 0; start < stored.length; start += STORED) {
                        pages.add(ByteBuffer.wrap(stored, start, Math.min(STORED, stored.length - start)));
                        nonces.add(ByteBuffer.wrap(stored, start + 16, 12));
                    }
                }
            }
        }
        assertTrue(pages.size() > 200);
        assertEquals(pages.size(), nonces.size());
    }

    @Test
    void detectsChangedMovedForeignAndTruncatedPages() {
        byte[] content = create(FILE, 3 * PAGE + 10);
        byte[] intact = disk.contents(FILE);
        for (int offset = 0; offset < intact.length; offset += offset % STORED < 30 ? 1 : 137) {
            byte[] changed = intact.clone();
            changed[offset] ^= 1;
            assertCorrupted(changed, offset / STORED);
            int other = offset / STORED == 2 ? 1 : 2;
            assertArrayEquals(Arrays.copyOfRange(content, other * PAGE, (other + 1) * PAGE), readPage(other));
        }
        assertCorrupted(
                ByteBuffer.wrap(intact.clone())
                        .put(STORED, intact, 2 * STORED, STORED)
                        .array(),
                1);
        create(FILE.resolveSibling("other"), 3 * PAGE);
        byte[] foreign = disk.contents(FILE.resolveSibling("other"));
        assertCorrupted(
                ByteBuffer.wrap(intact.clone())
                        .put(STORED, foreign, STORED, STORED)
                        .array(),
                1);
        for (int kept : new int[] {1, 16, 44, 45, STORED - 1}) {
            assertCorrupted(Arrays.copyOf(intact, STORED + kept), 1);
        }
    }

    @Test
    void messageOpensOnlyInItsContext() {
        byte[] sealed = encryption.seal("one", new byte[] {7});
        assertArrayEquals(new byte[] {7}, encryption.open("one", sealed));
        assertThrows(TarnException.class, () -> encryption.open("two", sealed));
        assertThrows(TarnException.class, () -> encryption.open("one", new byte[3]));
    }

    /** Follows docs/internals/encryption.md. */
    @Test
    void formatMatchesSpecification() throws GeneralSecurityException {
        byte[] wrapped = encryption.wrappedKeys();
        byte[] hash = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                .generateSecret(new PBEKeySpec(KEY.toCharArray(), Arrays.copyOfRange(wrapped, 4, 20), 1, 256))
                .getEncoded();
        byte[] dataKey = decrypt(hash, Arrays.copyOf(wrapped, 20), wrapped, 20);

        byte[] content = create(FILE, PAGE + 10);
        byte[] stored = disk.contents(FILE);
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(dataKey, "HmacSHA256"));
        mac.update("file\0".getBytes(UTF_8));
        mac.update(stored, 0, 16);
        byte[] fileKey = mac.doFinal(new byte[] {1});
        assertArrayEquals(
                Arrays.copyOfRange(content, PAGE, PAGE + 10),
                decrypt(fileKey, ByteBuffer.allocate(8).putLong(1).array(), stored, STORED + 16));
    }

    private static byte[] decrypt(byte[] key, byte[] context, byte[] bytes, int start) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, "AES"), new GCMParameterSpec(128, bytes, start, 12));
        cipher.updateAAD(context);
        return cipher.doFinal(bytes, start + 12, bytes.length - start - 12);
    }
}
