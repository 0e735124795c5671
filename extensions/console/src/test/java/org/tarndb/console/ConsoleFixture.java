package org.tarndb.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.Socket;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.tarndb.jdbc.TarnDataSource;

/** A database with a console, and a client that can send any request. */
abstract class ConsoleFixture {
    record Response(int status, String headers, String body) {}

    private static final ObjectMapper JSON = new ObjectMapper();

    final String url = "jdbc:tarn:mem:" + UUID.randomUUID() + ";keep_open=false";
    Connection application;
    TarnConsole console;

    @BeforeEach
    void start() throws SQLException {
        application = DriverManager.getConnection(url);
        sql("CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1)");
        console = TarnConsole.start(new TarnDataSource(url));
    }

    @AfterEach
    void stop() throws SQLException {
        console.close();
        application.close();
    }

    void restart(String properties, boolean readOnly) throws SQLException {
        console.close();
        console = TarnConsole.start(() -> DriverManager.getConnection(url + properties), 0, readOnly);
    }

    /** Runs SQL as the application, and returns the first value of the result, if any. */
    String sql(String sql) throws SQLException {
        try (Statement statement = application.createStatement()) {
            ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
            return rows != null && rows.next() ? rows.getString(1) : null;
        }
    }

    String token() {
        return console.address().getFragment().substring("token=".length());
    }

    /** Returns the headers that the console's own page sends. The list is mutable. */
    List<String> headers(String session) {
        String host = console.address().getAuthority();
        return new ArrayList<>(List.of(
                "Host: " + host,
                "Origin: http://" + host,
                "Authorization: Bearer " + token(),
                "Tarn-Session: " + session));
    }

    /** Uses HTTP/1.0, whose responses are not chunked. */
    Response send(String request, List<String> headers, String body) throws IOException {
        try (Socket socket =
                new Socket(console.address().getHost(), console.address().getPort())) {
            String head = request + " HTTP/1.0\r\n" + String.join("\r\n", headers);
            socket.getOutputStream()
                    .write((head + "\r\nContent-Length: " + body.getBytes(UTF_8).length + "\r\n\r\n" + body)
                            .getBytes(UTF_8));
            String[] parts = new String(socket.getInputStream().readAllBytes(), UTF_8).split("\r\n\r\n", 2);
            if (parts.length < 2) {
                throw new IOException("connection closed without a response");
            }
            return new Response(Integer.parseInt(parts[0].split(" ")[1]), parts[0], parts[1]);
        }
    }

    JsonNode call(String action, String session, String body) throws IOException {
        Response response = send("POST /api/" + action, headers(session), body);
        assertEquals(200, response.status());
        return JSON.readTree(response.body());
    }

    String open() throws IOException {
        return call("open", "", "").get("session").asText();
    }

    JsonNode run(String session, String sql) throws IOException {
        return call("run", session, sql);
    }

    /** Returns the SQLSTATE of a reply, or an empty string after a success. */
    static String state(JsonNode reply) {
        return reply.at("/error/state").asText();
    }
}
