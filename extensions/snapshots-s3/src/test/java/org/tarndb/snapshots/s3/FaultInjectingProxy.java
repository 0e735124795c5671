package org.tarndb.snapshots.s3;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An HTTP/1.1 proxy that injects faults: it can drop responses, return errors or stop responding. It handles one
 * request per connection.
 */
final class FaultInjectingProxy implements AutoCloseable {
    private static final Pattern CONTENT_LENGTH = Pattern.compile("(?im)^content-length: *(\\d+)");

    private final ServerSocket listener;
    private final int serverPort;
    private final List<String> requestLines = new CopyOnWriteArrayList<>();
    /** Responses for the next matching requests. An empty string forwards the request and drops the response. */
    private final Queue<String> plan = new ConcurrentLinkedQueue<>();

    private volatile Predicate<String> matcher = line -> false;
    private volatile int hangFrom = Integer.MAX_VALUE;
    private volatile CountDownLatch hanging = new CountDownLatch(1);
    private final List<Socket> unanswered = new CopyOnWriteArrayList<>();

    FaultInjectingProxy(int serverPort) throws IOException {
        this.serverPort = serverPort;
        this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread thread = new Thread(this::accept, "dropping-proxy");
        thread.setDaemon(true);
        thread.start();
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Forwards the next requests with this method but drops their responses. */
    void dropResponses(int count, String method) {
        schedule(method, Collections.nCopies(count, ""));
    }

    /** Returns an error for the next requests with this method, without forwarding them. */
    void failRequests(int count, String method, int status, String code) {
        schedule(method, Collections.nCopies(count, errorResponse(status, code)));
    }

    private static String errorResponse(int status, String code) {
        String body = "<Error><Code>" + code + "</Code><Message>injected failure</Message></Error>";
        return "HTTP/1.1 " + status
                + " Planned\r\nContent-Type: application/xml\r\nConnection: close\r\nContent-Length: " + body.length()
                + "\r\n\r\n" + body;
    }

    /** Drops the response to the next request with this method, and returns an error for the following one. */
    void dropResponseThenFail(String method, int status, String code) {
        schedule(method, List.of("", errorResponse(status, code)));
    }

    /**
     * Forwards the given number of requests, then leaves all later ones open and unanswered.
     *
     * @return a latch that opens when the first request hangs
     */
    CountDownLatch hangAfter(int requests) {
        requestLines.clear();
        hanging = new CountDownLatch(1);
        hangFrom = requests;
        return hanging;
    }

    /** Returns the method and target of each request since a fault was last configured. */
    List<String> requests() {
        return requestLines.stream()
                .map(line -> line.substring(0, line.lastIndexOf(' ')))
                .toList();
    }

    private void schedule(String method, List<String> responses) {
        requestLines.clear();
        plan.clear();
        plan.addAll(responses);
        matcher = line -> line.startsWith(method + " ");
    }

    /** Counts the requests with this method since a fault was last configured. */
    long requests(String method) {
        return requestLines.stream()
                .filter(line -> line.startsWith(method + " "))
                .count();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : unanswered) {
            socket.close();
        }
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                Thread thread = new Thread(() -> serve(client), "dropping-proxy-connection");
                thread.setDaemon(true);
                thread.start();
            } catch (IOException e) {
                return; // The listener was closed.
            }
        }
    }

    private void serve(Socket client) {
        try {
            byte[] request = read(client.getInputStream(), client.getOutputStream());
            if (request.length == 0) {
                client.close();
                return;
            }
            String line = new String(request, StandardCharsets.ISO_8859_1)
                    .lines()
                    .findFirst()
                    .orElse("");
            if (shouldHang(line)) {
                unanswered.add(client);
                hanging.countDown();
                return;
            }
            String planned = matcher.test(line) ? plan.poll() : null;
            byte[] response =
                    planned == null || planned.isEmpty() ? forward(request) : planned.getBytes(StandardCharsets.UTF_8);
            if (planned == null || !planned.isEmpty()) {
                OutputStream out = client.getOutputStream();
                out.write(response);
                out.flush();
            }
            client.close();
        } catch (IOException e) {
            disconnect(client); // The client would otherwise wait for its request timeout.
        }
    }

    private static void disconnect(Socket client) {
        try {
            client.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized boolean shouldHang(String line) {
        requestLines.add(line);
        return requestLines.size() > hangFrom;
    }

    private byte[] forward(byte[] request) throws IOException {
        try (Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
            server.getOutputStream().write(request);
            server.getOutputStream().flush();
            InputStream in = server.getInputStream();
            String head = readHead(in);
            ByteArrayOutputStream response = new ByteArrayOutputStream();
            response.write(head.getBytes(StandardCharsets.ISO_8859_1));
            // SeaweedFS sometimes keeps the connection open after a response, despite "Connection: close".
            if (!new String(request, StandardCharsets.ISO_8859_1).startsWith("HEAD ")
                    && !head.startsWith("HTTP/1.1 204")) {
                Matcher length = CONTENT_LENGTH.matcher(head);
                response.write(length.find() ? in.readNBytes(Integer.parseInt(length.group(1))) : in.readAllBytes());
            }
            return response.toByteArray();
        }
    }

    /** Reads the first line and the headers of a message. Returns an empty string if the stream ends first. */
    private static String readHead(InputStream in) throws IOException {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        while (!head.toString(StandardCharsets.ISO_8859_1).endsWith("\r\n\r\n")) {
            int next = in.read();
            if (next < 0) {
                return "";
            }
            head.write(next);
        }
        return head.toString(StandardCharsets.ISO_8859_1);
    }

    /** Reads one request, removing its Expect header and adding {@code Connection: close}. */
    private static byte[] read(InputStream in, OutputStream out) throws IOException {
        String head = readHead(in);
        if (head.isEmpty()) {
            return new byte[0];
        }
        StringBuilder headers = new StringBuilder();
        int length = 0;
        for (String line : head.strip().lines().toList()) {
            String lower = line.toLowerCase(Locale.ROOT);
            if (lower.startsWith("content-length:")) {
                length = Integer.parseInt(line.substring(line.indexOf(':') + 1).trim());
            }
            if (lower.startsWith("expect:")) {
                out.write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(StandardCharsets.ISO_8859_1));
                out.flush();
            } else if (!lower.startsWith("connection:")) {
                headers.append(line).append("\r\n");
            }
        }
        headers.append("Connection: close\r\n\r\n");
        ByteArrayOutputStream request = new ByteArrayOutputStream();
        request.write(headers.toString().getBytes(StandardCharsets.ISO_8859_1));
        request.write(in.readNBytes(length));
        return request.toByteArray();
    }
}
