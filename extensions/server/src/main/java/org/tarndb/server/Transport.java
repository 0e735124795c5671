package org.tarndb.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.tarndb.server.protocol.MessageMemory;
import org.tarndb.server.protocol.MessageReader;
import org.tarndb.server.protocol.MessageWriter;

/**
 * A client's socket, with its message reader and writer.
 *
 * <p>Reads and writes block without a timeout, so each is a single system call. The watchdog thread detects stalls from
 * {@link #progress} instead.
 */
final class Transport implements AutoCloseable {
    private static final int READ_AHEAD_BYTES = 32 << 10;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition readAheadEnded = lock.newCondition();
    private final Socket socket;
    private final MessageReader in;
    private final MessageWriter out;
    private final AtomicLong progress = new AtomicLong();
    private Socket layered;
    private InputStream input;
    private OutputStream output;
    private volatile boolean reading;
    private volatile boolean writing;

    /** Whether reading ahead has failed. It may have consumed bytes, so no later input is valid. */
    private volatile boolean inputLost;

    @GuardedBy("lock")
    private boolean readingAhead;

    @GuardedBy("lock")
    private ByteBuffer ahead = ByteBuffer.allocate(0);

    Transport(Socket socket, MessageMemory incoming, MessageMemory outgoing) throws IOException {
        socket.setTcpNoDelay(true);
        socket.setKeepAlive(true);
        this.socket = socket;
        this.layered = socket;
        this.input = socket.getInputStream();
        this.output = socket.getOutputStream();
        this.in = new MessageReader(this::read, incoming);
        this.out = new MessageWriter(this::write, outgoing);
    }

    MessageReader in() {
        return in;
    }

    MessageWriter out() {
        return out;
    }

    InetSocketAddress server() {
        return new InetSocketAddress(socket.getLocalAddress(), socket.getLocalPort());
    }

    InetSocketAddress client() {
        return new InetSocketAddress(socket.getInetAddress(), socket.getPort());
    }

    void startTls(Tls tls) throws IOException {
        layered = tls.accept(socket);
        input = layered.getInputStream();
        output = layered.getOutputStream();
    }

    @Nullable
    SSLSession tls() {
        return layered instanceof SSLSocket secure ? secure.getSession() : null;
    }

    boolean isEncrypted() {
        return layered instanceof SSLSocket;
    }

    /** Returns a number that changes whenever a read or write starts. */
    long progress() {
        return progress.get();
    }

    boolean isReading() {
        return reading;
    }

    boolean isWriting() {
        return writing;
    }

    private int read(byte[] bytes, int offset, int length) throws IOException {
        progress.incrementAndGet();
        reading = true;
        try {
            int count = takeReadAhead(bytes, offset, length);
            return count > 0 ? count : input.read(bytes, offset, length);
        } finally {
            reading = false;
        }
    }

    private int takeReadAhead(byte[] bytes, int offset, int length) throws IOException {
        lock.lock();
        try {
            try {
                while (readingAhead && !ahead.hasRemaining()) {
                    readAheadEnded.await();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
            if (inputLost && !ahead.hasRemaining()) {
                throw new EOFException("connection to client lost");
            }
            int count = Math.min(length, ahead.remaining());
            ahead.get(bytes, offset, count);
            return count;
        } finally {
            lock.unlock();
        }
    }

    /** Reads once on another thread while the connection's thread is busy, because only a read reveals a disconnect. */
    void readAhead(Executor executor, Runnable onDisconnect) {
        lock.lock();
        try {
            if (!reading && !readingAhead && ahead.remaining() < READ_AHEAD_BYTES) {
                byte[] bytes = new byte[READ_AHEAD_BYTES]; // If this fails, the watchdog tries again.
                executor.execute(() -> readAhead(bytes, onDisconnect));
                readingAhead = true;
            }
        } finally {
            lock.unlock();
        }
    }

    private void readAhead(byte[] bytes, Runnable onDisconnect) {
        try {
            int count = inputLost ? -1 : input.read(bytes);
            if (count < 0) {
                throw new EOFException();
            }
            lock.lock();
            try {
                ahead = ByteBuffer.allocate(ahead.remaining() + count)
                        .put(ahead)
                        .put(bytes, 0, count)
                        .flip();
            } finally {
                lock.unlock();
            }
        } catch (IOException | RuntimeException | Error e) {
            inputLost = true;
            onDisconnect.run();
        } finally {
            lock.lock();
            try {
                readingAhead = false;
                readAheadEnded.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    private void write(byte[] bytes, int offset, int length) throws IOException {
        progress.incrementAndGet();
        writing = true;
        try {
            output.write(bytes, offset, length);
        } finally {
            writing = false;
        }
    }

    /** Ends the TLS session in an orderly way, if there is one. */
    void finish() throws IOException {
        if (isEncrypted()) {
            writing = true;
            layered.shutdownOutput();
        }
    }

    /** Makes current and future reads see the end of the input. Writing remains possible. */
    void shutdownInput() {
        try {
            socket.shutdownInput();
        } catch (IOException e) {
            close();
        }
    }

    /** Closes the socket, which ends a blocked read or write. Thread-safe and non-blocking. */
    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // The descriptor is released regardless.
        }
    }
}
