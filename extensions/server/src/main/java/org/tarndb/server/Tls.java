package org.tarndb.server;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The server's certificate and private key. Thread-safe. */
final class Tls {
    private static final Pattern PEM = Pattern.compile("-----BEGIN ([A-Z ]+)-----([^-]+)-----END");
    private static final Pattern DIGEST = Pattern.compile("SHA(\\d+)with.*");

    /** The suites of TLS 1.3, and those of TLS 1.2 with forward secrecy and authenticated encryption. */
    private static final Pattern STRONG_CIPHER = Pattern.compile("TLS_(ECDHE_\\w+_WITH_)?(AES_\\d+_GCM|CHACHA20)_\\w+");

    private final SSLContext context;
    private final byte @Nullable [] certificateHash;

    private Tls(X509Certificate[] chain, PrivateKey key) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("server", key, new char[0], chain);
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        Matcher digest = DIGEST.matcher(chain[0].getSigAlgName().replace("SHA1", "SHA256"));
        certificateHash = digest.matches()
                ? MessageDigest.getInstance("SHA-" + digest.group(1)).digest(chain[0].getEncoded())
                : null;
    }

    /** Reads a certificate chain and an unencrypted PKCS #8 key from PEM files. */
    static Tls load(Path certificateFile, Path keyFile) {
        try {
            List<byte[]> blocks = readPem(certificateFile, "CERTIFICATE");
            X509Certificate[] chain = new X509Certificate[blocks.size()];
            for (int i = 0; i < chain.length; i++) {
                chain[i] = (X509Certificate) CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(blocks.get(i)));
            }
            PrivateKey key = KeyFactory.getInstance(chain[0].getPublicKey().getAlgorithm())
                    .generatePrivate(new PKCS8EncodedKeySpec(
                            readPem(keyFile, "PRIVATE KEY").get(0)));
            requireMatch(chain[0], key);
            return new Tls(chain, key);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new TarnException(ErrorCode.INVALID_PROPERTY, "could not load the TLS certificate and key: " + e, e)
                    .withHint("Use PEM files. Convert the key with \"openssl pkcs8 -topk8 -nocrypt\".");
        }
    }

    private static List<byte[]> readPem(Path file, String label) throws IOException {
        List<byte[]> blocks = PEM.matcher(Files.readString(file))
                .results()
                .filter(block -> block.group(1).equals(label))
                .map(block -> Base64.getMimeDecoder().decode(block.group(2)))
                .toList();
        if (blocks.isEmpty()) {
            throw new IOException("\"" + file + "\" does not contain BEGIN " + label);
        }
        return blocks;
    }

    /** Reports a wrong key at startup, rather than in every handshake. */
    private static void requireMatch(X509Certificate certificate, PrivateKey key) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "RSA", "RSASSA-PSS" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> key.getAlgorithm();
                });
        signature.initSign(key);
        signature.update(certificate.getEncoded());
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        signature.update(certificate.getEncoded());
        if (!signature.verify(signed)) {
            throw new GeneralSecurityException("the key does not match the certificate");
        }
    }

    /** Performs the server side of the handshake. */
    Socket accept(Socket plain) throws IOException {
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, null, false);
        socket.setEnabledProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
        socket.setEnabledCipherSuites(Stream.of(socket.getEnabledCipherSuites())
                .filter(STRONG_CIPHER.asMatchPredicate())
                .toArray(String[]::new));
        socket.startHandshake();
        if (socket.getSession().getProtocol().equals("TLSv1.2")) {
            socket.setEnabledCipherSuites(new String[0]); // Makes a renegotiation fail.
        }
        return socket;
    }

    /** Returns the {@code tls-server-end-point} channel binding (RFC 5929), or null if it is undefined for the certificate. */
    byte @Nullable [] certificateHash() {
        return certificateHash;
    }
}
