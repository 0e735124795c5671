package org.tarndb.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * One end of a connection within the JVM. It implements the methods that pgjdbc and {@link Transport} call. As on a
 * platform thread's TCP socket, an interrupt does not end a read or write. Thread-safe.
 */
class MemorySocket extends Socket {
    private final Pipe in;
    private final Pipe out;
    private volatile int timeoutMillis;
    private volatile boolean closed;

    MemorySocket(Pipe in, Pipe out) throws SocketException {
        super((SocketImpl) null);
        this.in = in;
        this.out = out;
    }

    @Override
    public InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return length == 0 ? 0 : in.read(bytes, offset, length, timeoutMillis);
            }

            @Override
            public int available() {
                return in.sizeBytes;
            }
        };
    }

    @Override
    public OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value});
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                for (int end = offset + length; offset < end; ) {
                    int next = offset + Math.min(end - offset, Pipe.CHUNK_BYTES);
                    out.write(ByteBuffer.wrap(Arrays.copyOfRange(bytes, offset, next)));
                    offset = next;
                }
            }
        };
    }

    @Override
    public void shutdownInput() {
        in.close(true);
    }

    @Override
    public void close() {
        closed = true;
        in.close(true);
        out.close(false);
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    @Override
    public int getSoTimeout() {
        return timeoutMillis;
    }

    @Override
    public void setSoTimeout(int timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
    }

    @Override
    public InetAddress getInetAddress() {
        return InetAddress.getLoopbackAddress();
    }

    @Override
    public InetAddress getLocalAddress() {
        return InetAddress.getLoopbackAddress();
    }

    @Override
    public int getPort() {
        return 0;
    }

    @Override
    public int getLocalPort() {
        return 0;
    }

    @Override
    public int getSendBufferSize() {
        return Pipe.CHUNK_BYTES;
    }

    @Override
    public void setSendBufferSize(int size) {}

    @Override
    public int getReceiveBufferSize() {
        return Pipe.CHUNK_BYTES;
    }

    @Override
    public void setReceiveBufferSize(int size) {}

    @Override
    public boolean getTcpNoDelay() {
        return true;
    }

    @Override
    public void setTcpNoDelay(boolean on) {}

    @Override
    public boolean getKeepAlive() {
        return false;
    }

    @Override
    public void setKeepAlive(boolean on) {}

    @Override
    public String toString() {
        return "MemorySocket";
    }

    /** A bounded queue of bytes in one direction. */
    static final class Pipe {
        private static final int CHUNK_BYTES = 64 << 10;
        /** Similar to TCP on loopback. pgjdbc sends a part of a batch before it reads any result. */
        private static final int CAPACITY_BYTES = 4 << 20;
        /** Waking a parked thread takes longer than a short statement. */
        private static final long SPIN_NANOS = 50_000;

        private final ReentrantLock lock = new ReentrantLock();
        private final Condition changed = lock.newCondition();

        @GuardedBy("lock")
        private final Queue<ByteBuffer> chunks = new ArrayDeque<>();

        @GuardedBy("lock")
        private boolean closed;

        @GuardedBy("lock")
        private boolean writerClosed;

        /** Written under the lock. */
        private volatile int sizeBytes;

        private void write(ByteBuffer chunk) throws SocketException {
            lock.lock();
            try {
                while (sizeBytes >= CAPACITY_BYTES && !closed) {
                    changed.awaitUninterruptibly();
                }
                if (writerClosed) {
                    throw new SocketException("the connection is closed");
                }
                // As in TCP, a write succeeds after the reader has left. The next read reveals the disconnect.
                if (!closed) {
                    chunks.add(chunk);
                    resize(chunk.remaining());
                }
            } finally {
                lock.unlock();
            }
        }

        private int read(byte[] bytes, int offset, int length, int timeoutMillis) throws SocketTimeoutException {
            long startNanos = System.nanoTime();
            while (sizeBytes == 0 && System.nanoTime() - startNanos < SPIN_NANOS) {
                Thread.yield();
            }
            long limitNanos = timeoutMillis == 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
            boolean interrupted = false;
            lock.lock();
            try {
                while (chunks.isEmpty() && !closed) {
                    try {
                        if (changed.awaitNanos(limitNanos - (System.nanoTime() - startNanos)) <= 0
                                && chunks.isEmpty()) {
                            throw new SocketTimeoutException("read timed out");
                        }
                    } catch (InterruptedException e) {
                        interrupted = true;
                    }
                }
                ByteBuffer chunk = chunks.peek();
                if (chunk == null) {
                    return -1;
                }
                int count = Math.min(length, chunk.remaining());
                if (!chunk.get(bytes, offset, count).hasRemaining()) {
                    chunks.remove();
                }
                resize(-count);
                return count;
            } finally {
                lock.unlock();
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }

        private void close(boolean byReader) {
            lock.lock();
            try {
                closed = true;
                writerClosed |= !byReader;
                if (byReader) {
                    chunks.clear();
                }
                resize(byReader ? -sizeBytes : 0);
            } finally {
                lock.unlock();
            }
        }

        @GuardedBy("lock")
        private void resize(int changeBytes) {
            sizeBytes += changeBytes;
            changed.signalAll();
        }
    }
}
