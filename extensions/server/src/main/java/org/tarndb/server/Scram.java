package org.tarndb.server;

import static com.ongres.scram.common.ScramMechanism.SCRAM_SHA_256;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.tarndb.server.protocol.MessageReader.violation;

import com.ongres.scram.common.ScramFunctions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ScramVerifier;
import org.tarndb.server.protocol.MessageReader;
import org.tarndb.server.protocol.MessageWriter;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The server side of a SCRAM-SHA-256 exchange (RFC 5802 and RFC 7677), with channel binding over TLS. */
final class Scram {
    private static final String MECHANISM = "SCRAM-SHA-256";
    private static final String MECHANISM_PLUS = MECHANISM + "-PLUS";
    private static final int SASL = 10;
    private static final int SASL_CONTINUE = 11;
    private static final int SASL_FINAL = 12;
    private static final int NONCE_BYTES = 18;
    private static final Pattern CLIENT_FIRST = Pattern.compile(
            "(?<header>(?:n|y|p=tls-server-end-point),,)(?<bare>n=[^,]*+,r=(?<nonce>[!-~&&[^,]]++)(?:,.*+)?)");
    private static final Pattern CLIENT_FINAL =
            Pattern.compile("(?<bare>c=(?<binding>[^,]++),r=(?<nonce>[^,]++)(?:,.*)?),p=(?<proof>[A-Za-z0-9+/]{43}=)");
    private static final SecureRandom RANDOM = new SecureRandom();

    private final MessageReader in;
    private final MessageWriter out;
    private final byte @Nullable [] certificateHash;

    Scram(MessageReader in, MessageWriter out, byte @Nullable [] certificateHash) {
        this.in = in;
        this.out = out;
        this.certificateHash = certificateHash;
    }

    static byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    /**
     * Runs the exchange. {@code stored} is null if the user does not exist or has no password. With the decoy, that looks
     * like a wrong password.
     */
    void authenticate(String user, @Nullable ScramVerifier stored, ScramVerifier decoy) throws IOException {
        ScramVerifier verifier = stored == null ? decoy : stored;
        Matcher first = negotiate();
        String nonce = first.group("nonce") + base64(randomBytes(NONCE_BYTES));
        String challenge = "r=" + nonce + ",s=" + base64(verifier.salt()) + ",i=" + verifier.iterations();
        out.begin('R').int32(SASL_CONTINUE).text(challenge).end();
        awaitResponse();
        Matcher last = read(CLIENT_FINAL, in.remaining());
        if (!last.group("nonce").equals(nonce)) {
            throw violation("SCRAM nonce does not match");
        }
        if (!last.group("binding").equals(binding(first.group("header")))) {
            throw new TarnException(ErrorCode.INVALID_AUTHORIZATION, "SCRAM channel binding check failed");
        }
        String transcript = first.group("bare") + "," + challenge + "," + last.group("bare");
        if (!ScramFunctions.verifyClientProof(
                        SCRAM_SHA_256,
                        Base64.getDecoder().decode(last.group("proof")),
                        verifier.storedKey(),
                        transcript)
                || stored == null) {
            throw failure(user);
        }
        out.begin('R')
                .int32(SASL_FINAL)
                .text("v=" + base64(ScramFunctions.serverSignature(SCRAM_SHA_256, verifier.serverKey(), transcript)))
                .end();
    }

    /** Offers the mechanisms and returns the client's first message. */
    private Matcher negotiate() throws IOException {
        List<String> offered = certificateHash == null ? List.of(MECHANISM) : List.of(MECHANISM_PLUS, MECHANISM);
        out.begin('R').int32(SASL);
        offered.forEach(out::string);
        out.int8(0).end();
        awaitResponse();
        String mechanism = in.string();
        Matcher first = read(CLIENT_FIRST, in.int32());
        char flag = first.group("header").charAt(0);
        // The flag "y" means that the client saw no offer of channel binding, so an attacker has removed it.
        if (!offered.contains(mechanism)
                || mechanism.equals(MECHANISM_PLUS) != (flag == 'p')
                || (flag == 'y' && certificateHash != null)) {
            throw violation("invalid SASL mechanism or channel binding");
        }
        return first;
    }

    static TarnException failure(String user) {
        return new TarnException(
                ErrorCode.INVALID_PASSWORD, "password authentication failed for user \"" + user + "\"");
    }

    private String binding(String header) {
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        data.writeBytes(header.getBytes(UTF_8));
        if (header.startsWith("p")) {
            data.writeBytes(Objects.requireNonNull(certificateHash));
        }
        return base64(data.toByteArray());
    }

    private void awaitResponse() throws IOException {
        out.flush();
        in.next("p");
    }

    private Matcher read(Pattern syntax, int length) {
        Matcher message = syntax.matcher(in.text(length));
        in.requireEnd();
        if (!message.matches()) {
            throw violation("malformed SCRAM message");
        }
        return message;
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
