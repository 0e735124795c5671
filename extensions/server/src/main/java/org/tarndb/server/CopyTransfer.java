package org.tarndb.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetEncoder;
import org.tarndb.planner.api.CopyFormat;
import org.tarndb.planner.api.Session;
import org.tarndb.server.protocol.MessageReader;
import org.tarndb.server.protocol.MessageWriter;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The data transfer of one COPY statement. It begins when the statement first uses STDIN or STDOUT, so that earlier errors precede it. */
final class CopyTransfer {
    private final MessageReader in;
    private final MessageWriter out;
    private final CopyFormat format;
    private boolean receiving;
    private boolean sending;
    private boolean done;

    CopyTransfer(MessageReader in, MessageWriter out, CopyFormat format) {
        this.in = in;
        this.out = out;
        this.format = format;
    }

    void run(Session session, Runnable statement) throws IOException {
        InputStream input = new CopyInput();
        try {
            session.setCopyInput(format.newReader(input));
            session.setCopyOutput(new CopyOutput());
            statement.run();
        } finally {
            session.setCopyInput(null);
            session.setCopyOutput(null);
        }
        if (receiving) {
            input.transferTo(OutputStream.nullOutputStream()); // Data may follow the end-of-copy marker.
        } else if (sending) {
            out.begin('c').end();
        }
    }

    private void announce(char type) throws IOException {
        out.begin(type)
                .int8(0)
                .int16(format.columnCount())
                .bytes(new byte[Short.BYTES * format.columnCount()])
                .end();
    }

    private final class CopyInput extends InputStream {
        @Override
        public int read() throws IOException {
            byte[] single = new byte[1];
            return read(single, 0, 1) < 0 ? -1 : single[0] & 0xFF;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (!receiving) {
                receiving = true;
                announce('G');
                out.flush();
            }
            while (!done) {
                int count = in.readCopyData(bytes, offset, length);
                if (count >= 0) {
                    return count;
                }
                char type = in.next("dcfHS"); // Flush and Sync are ignored.
                if (type == 'f') {
                    throw new TarnException(ErrorCode.QUERY_CANCELED, "COPY from stdin failed: " + in.string());
                }
                done = type == 'c';
            }
            return -1;
        }
    }

    /** Sends one message per row, as clients expect. The engine writes each row in one call. */
    private final class CopyOutput extends Writer {
        private final CharsetEncoder encoder = format.encoding().newEncoder();

        @Override
        public void write(char[] chars, int offset, int length) throws IOException {
            flush();
            ByteBuffer row = encoder.encode(CharBuffer.wrap(chars, offset, length));
            out.begin('d').bytes(row.array(), row.limit()).end();
        }

        @Override
        public void flush() throws IOException {
            if (!sending) {
                sending = true;
                announce('H');
            }
        }

        @Override
        public void close() {}
    }
}
