package org.tarndb.replication;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Objects;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The private key and self-signed certificate that the nodes of one operating system user share, unless they have TLS
 * properties. The ability to read the file proves that a peer runs as that user.
 */
final class UserKey {
    private static final String DIRECTORY = ".tarn-peers";
    private static final String FILE = "key.pem";

    // The tags of ASN.1
    private static final int INTEGER = 0x02;
    private static final int BIT_STRING = 0x03;
    private static final int OBJECT_ID = 0x06;
    private static final int UTF8_STRING = 0x0C;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int SEQUENCE = 0x30;
    private static final int SET = 0x31;

    private UserKey() {}

    /** Returns the PEM file, which the first call creates. Throws INVALID_PROPERTY if it cannot be kept private. */
    static Path findOrCreate() {
        return findOrCreate(Path.of(System.getProperty("user.home")), Path.of(System.getProperty("java.io.tmpdir")));
    }

    /** Uses the temporary directory for an account that has no writable home directory. */
    static Path findOrCreate(Path home, Path temporary) {
        boolean atHome = home.isAbsolute() && (Files.isWritable(home) || Files.isReadable(home.resolve(DIRECTORY)));
        Path directory =
                atHome ? home.resolve(DIRECTORY) : temporary.resolve(DIRECTORY + "-" + System.getProperty("user.name"));
        Path file = directory.resolve(FILE).toAbsolutePath();
        try {
            if (!Files.exists(file)) {
                create(directory.toAbsolutePath());
            }
            requirePrivate(directory, temporary, atHome);
            return file;
        } catch (IOException | GeneralSecurityException e) {
            throw new TarnException(ErrorCode.INVALID_PROPERTY, "could not use the peer key \"" + file + "\": " + e, e)
                    .withHint("Delete its directory, or set peer_tls_certificate, peer_tls_key and peer_tls_ca.");
        }
    }

    private static void requirePrivate(Path directory, Path temporary, boolean atHome) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(directory, PosixFileAttributeView.class);
        if (view != null
                && view.readAttributes().permissions().stream()
                        .map(PosixFilePermission::name)
                        .anyMatch(permission -> !permission.startsWith("OWNER"))) {
            throw new IOException("other users have access to the directory");
        }
        if (!atHome && !Files.getOwner(directory, LinkOption.NOFOLLOW_LINKS).equals(currentUser(temporary))) {
            throw new IOException("the directory belongs to another user");
        }
    }

    /** Returns the owner of a new file, because the account of a container often has no name. */
    private static UserPrincipal currentUser(Path temporary) throws IOException {
        Path probe = Files.createTempFile(temporary, "tarn-", ".tmp");
        try {
            return Files.getOwner(probe);
        } finally {
            Files.delete(probe);
        }
    }

    /** Renames a complete directory, which fails if another node that starts at the same time has been first. */
    private static void create(Path directory) throws IOException, GeneralSecurityException {
        Path draft = Files.createTempDirectory(Objects.requireNonNull(directory.getParent()), DIRECTORY);
        try {
            Files.writeString(draft.resolve(FILE), generate(), StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
            Files.move(draft, directory, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            Files.deleteIfExists(draft.resolve(FILE));
            Files.delete(draft);
            if (!Files.exists(directory.resolve(FILE))) {
                throw e;
            }
        }
    }

    /** Encodes a version 1 certificate that never expires (RFC 5280, 4.1), because the JDK has no API to create one. */
    private static String generate() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        KeyPair pair = generator.generateKeyPair();
        byte[] ecdsaWithSha256 = der(SEQUENCE, der(OBJECT_ID, HexFormat.of().parseHex("2a8648ce3d040302")));
        byte[] commonName = der(OBJECT_ID, HexFormat.of().parseHex("550403"));
        byte[] name = der(SEQUENCE, der(SET, der(SEQUENCE, commonName, der(UTF8_STRING, "tarn".getBytes(US_ASCII)))));
        byte[] validity = der(
                SEQUENCE,
                der(UTC_TIME, "700101000000Z".getBytes(US_ASCII)),
                der(GENERALIZED_TIME, "99991231235959Z".getBytes(US_ASCII)));
        byte[] serial = der(INTEGER, new byte[] {1});
        byte[] signed = der(
                SEQUENCE,
                serial,
                ecdsaWithSha256,
                name,
                validity,
                name,
                pair.getPublic().getEncoded());
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(pair.getPrivate());
        signature.update(signed);
        return pem(
                        "CERTIFICATE",
                        der(SEQUENCE, signed, ecdsaWithSha256, der(BIT_STRING, new byte[1], signature.sign())))
                + pem("PRIVATE KEY", pair.getPrivate().getEncoded());
    }

    private static byte[] der(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        value.write(tag);
        if (content.size() > 0xFF) {
            value.write(0x82);
            value.write(content.size() >> 8);
        } else if (content.size() > 0x7F) {
            value.write(0x81);
        }
        value.write(content.size());
        value.writeBytes(content.toByteArray());
        return value.toByteArray();
    }

    private static String pem(String label, byte[] content) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content) + "\n-----END " + label
                + "-----\n";
    }
}
