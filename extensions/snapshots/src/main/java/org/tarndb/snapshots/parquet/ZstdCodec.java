package org.tarndb.snapshots.parquet;

import com.github.luben.zstd.EndDirective;
import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.compression.CompressionCodecFactory;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.jspecify.annotations.Nullable;

/**
 * Zstandard (RFC 8878) page compression, used because Parquet's built-in codecs require Hadoop. Each instance serves
 * one file writer. Not thread-safe.
 */
final class ZstdCodec implements CompressionCodecFactory {
    private static final int LEVEL = 3;
    /** The input size of one compression step, which takes a few hundred microseconds. */
    private static final int CHUNK_BYTES = 1 << 16;

    private final Runnable yieldPoint;
    private final List<Compressor> compressors = new ArrayList<>();

    /** Creates a codec that calls {@code yieldPoint} after each compression step. */
    ZstdCodec(Runnable yieldPoint) {

        this.yieldPoint = yieldPoint;
    }

    @Override
    public BytesInputCompressor getCompressor(CompressionCodecName name) {

        Compressor compressor = new Compressor(yieldPoint);
        compressors.add(compressor);
        return compressor;
    }

    @Override
    public BytesInputDecompressor getDecompressor(CompressionCodecName name) {
        throw new UnsupportedOperationException("this codec is used only for writing");
    }

    @Override
    public void release() {
        compressors.forEach(Compressor::release);
    }

    /** A compressor that reuses its output buffer. Parquet copies each result before it compresses the next page. */
    private static final class Compressor implements BytesInputCompressor {
        private final Runnable yieldPoint;
        private final Page page = new Page();
        private byte[] compressed = {};
        private @Nullable ZstdCompressCtx context;
        private @Nullable ChunkedCompressor chunkedCompressor;

        Compressor(Runnable yieldPoint) {
            this.yieldPoint = yieldPoint;
        }

        @Override
        public BytesInput compress(BytesInput bytes) throws IOException {
            page.reset();
            bytes.writeAllTo(page);
            int bound = Math.toIntExact(Zstd.compressBound(page.size()));
            if (compressed.length < bound) {
                compressed = new byte[bound];
            }
            ZstdCompressCtx frame = context();
            int length = page.size() <= CHUNK_BYTES
                    ? frame.compressByteArray(compressed, 0, compressed.length, page.bytes(), 0, page.size())
                    : chunkedCompressor().compress(frame, page, compressed, yieldPoint);
            yieldPoint.run();
            return BytesInput.from(compressed, 0, length);
        }

        /** Returns the context, which is created lazily because it holds native memory. */
        private ZstdCompressCtx context() {
            ZstdCompressCtx current = context;
            if (current == null) {
                current = new ZstdCompressCtx().setLevel(LEVEL);
                context = current;
            }
            return current;
        }

        private ChunkedCompressor chunkedCompressor() {
            ChunkedCompressor current = chunkedCompressor;
            if (current == null) {
                current = new ChunkedCompressor();
                chunkedCompressor = current;
            }
            return current;
        }

        @Override
        public CompressionCodecName getCodecName() {
            return CompressionCodecName.ZSTD;
        }

        @Override
        public void release() {
            ZstdCompressCtx current = context;
            if (current != null) {
                context = null;
                current.close();
            }
        }
    }

    /** A streaming compressor for large pages that lets the thread yield between steps. */
    private static final class ChunkedCompressor {
        private final ByteBuffer from = ByteBuffer.allocateDirect(CHUNK_BYTES);
        private final ByteBuffer to = ByteBuffer.allocateDirect(CHUNK_BYTES);
        private int length;

        int compress(ZstdCompressCtx frame, Page page, byte[] compressed, Runnable yieldPoint) {
            frame.reset();
            frame.setPledgedSrcSize(page.size());
            length = 0;
            int start = 0;
            for (; page.size() - start > CHUNK_BYTES; start += CHUNK_BYTES) {
                from.clear().put(page.bytes(), start, CHUNK_BYTES).flip();
                while (from.hasRemaining()) {
                    step(frame, EndDirective.CONTINUE, compressed);
                }
                yieldPoint.run();
            }
            from.clear().put(page.bytes(), start, page.size() - start).flip();
            boolean isDone;
            do {
                isDone = step(frame, EndDirective.END, compressed);
            } while (!isDone);
            return length;
        }

        private boolean step(ZstdCompressCtx frame, EndDirective directive, byte[] compressed) {
            to.clear();
            boolean isDone = frame.compressDirectByteBufferStream(to, from, directive);
            int produced = to.flip().remaining();
            to.get(compressed, length, produced);
            length += produced;
            return isDone;
        }
    }

    /** A reusable buffer that exposes its array. */
    private static final class Page extends ByteArrayOutputStream {
        byte[] bytes() {
            return buf;
        }
    }
}
