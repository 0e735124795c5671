package org.tarndb.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.BinaryCopyStream;
import org.tarndb.planner.api.CopyFormat;
import org.tarndb.planner.api.RemoteSession;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.Session;
import org.tarndb.planner.api.ValueEncoder;
import org.tarndb.server.protocol.BinaryCopyReader;
import org.tarndb.server.protocol.MessageReader;
import org.tarndb.server.protocol.MessageWriter;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;

/**
 * The data transfer of one COPY statement. It begins when the statement first uses STDIN or STDOUT, so that earlier
 * errors precede it.
 */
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

    void run(RemoteSession remote, Runnable statement) throws IOException {
        Session session = remote.session();
        InputStream input = new CopyInput();
        try {
            remote.setBinaryCopy(new BinaryStream(input, session.zone()));
            session.setCopyInput(format.newReader(input));
            session.setCopyOutput(new CopyOutput());
            session.setCopyInputStream(input);
            session.setCopyOutputStream(new ByteOutput());
            statement.run();
        } finally {
            remote.setBinaryCopy(null);
            session.setCopyInput(null);
            session.setCopyOutput(null);
            session.setCopyInputStream(null);
            session.setCopyOutputStream(null);
        }
        if (receiving) {
            input.transferTo(OutputStream.nullOutputStream()); // Data may follow the end-of-copy marker.
        } else if (format.binary()) {
            beginBinaryRow(-1).end();
            out.begin('c').end();
        } else if (sending) {
            out.begin('c').end();
        }
    }

    private void announce(char type) throws IOException {
        int code = format.binary() || format.parquet() ? 1 : 0;
        out.begin(type).int8(code).int16(format.columnCount());
        for (int i = 0; i < format.columnCount(); i++) {
            out.int16(code);
        }
        out.end();
    }

    private void startSending() throws IOException {
        if (!sending) {
            sending = true;
            announce('H');
        }
    }

    /** Starts a row, or the trailer if the count is -1. Clients expect the header to share the first message. */
    private MessageWriter beginBinaryRow(int fieldCount) throws IOException {
        if (sending) {
            return out.begin('d').int16(fieldCount);
        }
        sending = true;
        announce('H');
        return out.begin('d')
                .bytes(BinaryCopyReader.SIGNATURE.getBytes(StandardCharsets.ISO_8859_1))
                .int32(0)
                .int32(0)
                .int16(fieldCount);
    }

    private final class BinaryStream implements BinaryCopyStream {
        private final BinaryCopyReader reader;
        private final ZoneId zone;

        BinaryStream(InputStream input, ZoneId zone) {
            this.reader = new BinaryCopyReader(input, in.maxMessageBytes());
            this.zone = zone;
        }

        @Override
        public int readRow() throws IOException {
            return reader.readRow();
        }

        @Override
        public @Nullable Object readField(SqlType type) throws IOException {
            return reader.readField(type, zone);
        }

        @Override
        public void writeRow(Rows row) throws IOException {
            beginBinaryRow(row.columns().size());
            for (int i = 0; i < row.columns().size(); i++) {
                ValueEncoder.write(
                        out,
                        row.columns().get(i).type(),
                        row.columns().get(i).domain(),
                        row.get(i),
                        true,
                        zone,
                        TextStyle.DEFAULT);
            }
            out.end();
        }
    }

    private final class CopyInput extends InputStream {
        @Override
        public int read() throws IOException {
            byte[] single = new byte[1];
            return read(single, 0, 1) < 0 ? -1 : single[0] & 0xFF;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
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

    /** Sends data that has no rows, in messages of a bounded size. */
    private final class ByteOutput extends OutputStream {
        private static final int MESSAGE_BYTES = 1 << 16;

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            startSending();
            for (int start = offset; start < offset + length; start += MESSAGE_BYTES) {
                out.begin('d')
                        .bytes(Arrays.copyOfRange(bytes, start, Math.min(start + MESSAGE_BYTES, offset + length)))
                        .end();
            }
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
            startSending();
        }

        @Override
        public void close() {}
    }
}
