package org.tarndb.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.parser.script.ScriptSplitter;
import org.tarndb.parser.script.ScriptStatement;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The handler of all requests, and the only place that authorizes them. {@code GET} returns the files of the pages,
 * which contain no data. {@code POST /api/ACTION} needs the token, takes SQL as its body and a session in the header
 * {@code Tarn-Session}, and returns a JSON object. Thread-safe.
 */
final class RequestHandler implements HttpHandler {
    static final int MAX_BODY_BYTES = 1 << 20;

    /** The host names that DNS rebinding cannot assign to another site. A tunnel may change the port. */
    private static final Pattern LOOPBACK_HOST = Pattern.compile("(127\\.0\\.0\\.1|localhost|\\[::1])(:\\d{1,5})?");

    private static final Map<String, String> SECURITY_HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
                    + " require-trusted-types-for 'script'; trusted-types 'none'",
            "Cross-Origin-Opener-Policy",
            "same-origin",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Referrer-Policy",
            "same-origin",
            "X-Content-Type-Options",
            "nosniff",
            "Cache-Control",
            "no-store");

    static final int MAX_UNAUTHORIZED = 16;

    final String token;

    /** The threads of the requests that have not presented the token, oldest first. Guarded by itself. */
    private final Deque<Thread> unauthorized = new ArrayDeque<>();

    private final Sessions sessions;
    private final Map<String, Asset> assets = Asset.loadAll();
    private final JsonFactory jsonFactory = new JsonFactory();

    RequestHandler(Sessions sessions) throws IOException {
        this.sessions = sessions;
        byte[] random = new byte[32];
        new SecureRandom().nextBytes(random);
        token = Base64.getUrlEncoder().withoutPadding().encodeToString(random);
    }

    /**
     * Runs the server's task for one request, which blocks until the client has sent it. A client without the token
     * cannot occupy all threads, because the interrupt closes the connection of the oldest such request.
     */
    void serve(Runnable request) {
        synchronized (unauthorized) {
            unauthorized.add(Thread.currentThread());
            if (unauthorized.size() > MAX_UNAUTHORIZED) {
                unauthorized.remove().interrupt();
            }
        }
        try {
            request.run();
        } finally {
            preventInterrupt();
        }
    }

    /** Returns false if the thread has already been interrupted. */
    private boolean preventInterrupt() {
        synchronized (unauthorized) {
            return unauthorized.remove(Thread.currentThread());
        }
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            SECURITY_HEADERS.forEach(exchange.getResponseHeaders()::set);
            String host = header(exchange, "Host");
            String path = String.valueOf(exchange.getRequestURI().getRawPath());
            Asset asset = assets.get(path);
            if (!LOOPBACK_HOST.matcher(host).matches()) {
                reject(exchange, 403, "Open the console at 127.0.0.1 or localhost.");
            } else if (asset != null && exchange.getRequestMethod().equals("GET")) {
                send(exchange, 200, asset);
            } else if (!path.startsWith("/api/") || !exchange.getRequestMethod().equals("POST")) {
                reject(exchange, 404, "The console has no such page.");
            } else if (!header(exchange, "Origin").equals("http://" + host)) {
                reject(exchange, 403, "The request does not come from a page of the console.");
            } else if (!MessageDigest.isEqual(
                    ("Bearer " + token).getBytes(UTF_8),
                    header(exchange, "Authorization").getBytes(UTF_8))) {
                reject(
                        exchange,
                        401,
                        "The token is missing or out of date. Open the address that the console printed.");
            } else if (preventInterrupt()) {
                respond(exchange, path.substring("/api/".length()));
            } else {
                throw new InterruptedIOException("too many requests are waiting");
            }
        }
    }

    private static void reject(HttpExchange exchange, int status, String message) throws IOException {
        send(exchange, status, new Asset("text/plain", message.getBytes(UTF_8)));
    }

    /** Closes both streams, because {@link HttpExchange#close} hides their errors and then leaks the connection. */
    private static void send(HttpExchange exchange, int status, Asset asset) throws IOException {
        exchange.getRequestBody().close();
        // The JDK logs a warning for the length of a response to HEAD.
        boolean head = exchange.getRequestMethod().equalsIgnoreCase("HEAD");
        exchange.getResponseHeaders().set("Content-Type", asset.type());
        exchange.sendResponseHeaders(status, head ? -1 : asset.content().length);
        if (!head) {
            try (OutputStream body = exchange.getResponseBody()) {
                body.write(asset.content());
            }
        }
    }

    /** Returns the value of a header, or an empty string unless there is exactly one. */
    private static String header(HttpExchange exchange, String name) {
        List<String> values = exchange.getRequestHeaders().get(name);
        return values != null && values.size() == 1 ? values.get(0) : "";
    }

    private void respond(HttpExchange exchange, String action) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
        if (body.length > MAX_BODY_BYTES) {
            reject(exchange, 413, "The text is longer than 1 MB.");
            return;
        }
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        // On a reused connection, Nagle's algorithm and a delayed acknowledgment hold up each reply for 40 ms. Only a
        // system property, which would also affect the application's servers, turns that off.
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(200, 0);
        try (JsonGenerator json = jsonFactory.createGenerator(exchange.getResponseBody())) {
            // After an unexpected exception, the page must not mistake the output for a complete result.
            json.disable(JsonGenerator.Feature.AUTO_CLOSE_JSON_CONTENT);
            json.writeStartObject();
            json.flush(); // Browsers limit the wait for the start of a response, but not for its end.
            try {
                perform(action, exchange, new String(body, UTF_8), json);
            } catch (SQLException e) {
                writeError(e, json);
            }
            json.writeEndObject();
        }
    }

    private void perform(String action, HttpExchange exchange, String sql, JsonGenerator json)
            throws SQLException, IOException {
        String id = header(exchange, "Tarn-Session");
        String request = header(exchange, "Tarn-Request");
        switch (action) {
            case "open" -> json.writeStringField("session", sessions.open());
            case "run" -> sessions.get(id).run(request, sql, json);
            case "fetch" -> sessions.get(id).run(request, null, json);
            case "cancel" -> sessions.cancel(id);
            case "ping" -> sessions.get(id);
            case "close" -> sessions.close(id);
            case "split" -> writeStatements(sql, json);
            case "plan" -> MigrationScript.parse(sql).write(json);
            case "migrate" -> sessions.migrate(id, MigrationScript.parse(sql));
            case "progress" -> sessions.migration(id).write(json);
            case "applied" -> writeApplied(json);
            default -> throw SqlErrors.of(ErrorCode.FEATURE_NOT_SUPPORTED, "unknown console action");
        }
    }

    private void writeApplied(JsonGenerator json) throws IOException {
        json.writeArrayFieldStart("transactions");
        for (Map.Entry<String, Boolean> transaction : sessions.applied().entrySet()) {
            json.writeStartObject();
            json.writeStringField("name", transaction.getKey());
            json.writeStringField("outcome", transaction.getValue() ? "committed" : "unknown");
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void writeStatements(String script, JsonGenerator json) throws IOException {
        json.writeArrayFieldStart("statements");
        for (ScriptStatement statement : ScriptSplitter.split(script)) {
            json.writeStartObject();
            json.writeStringField("text", statement.text());
            json.writeNumberField("offset", statement.start().offset());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    static void writeError(SQLException exception, JsonGenerator json) throws IOException {
        TarnException error = SqlErrors.unwrap(exception).orElse(null);
        json.writeObjectFieldStart("error");
        json.writeStringField("state", exception.getSQLState());
        json.writeStringField("message", error == null ? exception.getMessage() : error.primaryMessage());
        if (error != null) {
            json.writeStringField("detail", error.detail());
            json.writeStringField("hint", error.hint());
            json.writeStringField("context", error.context());
            TarnException.Position position = error.position();
            if (position != null) {
                json.writeNumberField("line", position.line());
                json.writeNumberField("column", position.column());
            }
        }
        json.writeEndObject();
    }
}
