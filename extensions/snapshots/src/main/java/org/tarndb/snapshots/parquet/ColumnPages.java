package org.tarndb.snapshots.parquet;

import com.github.luben.zstd.Zstd;
import io.airlift.compress.lz4.Lz4Decompressor;
import io.airlift.compress.snappy.SnappyDecompressor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.function.Supplier;
import java.util.zip.CRC32;
import java.util.zip.GZIPInputStream;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.column.page.DataPage;
import org.apache.parquet.column.page.DataPageV1;
import org.apache.parquet.column.page.DataPageV2;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.DataPageHeaderV2;
import org.apache.parquet.format.DictionaryPageHeader;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.Util;
import org.apache.parquet.format.converter.ParquetMetadataConverter;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.io.ParquetDecodingException;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The selected pages of one column chunk. Pages are verified when added and decompressed when read. Not thread-safe. */
final class ColumnPages implements PageReader {
    static final ParquetMetadataConverter CONVERTER = new ParquetMetadataConverter();

    /** A byte range of whole pages, holding the row group's rows from {@code firstRow} up to but excluding {@code endRow}. */
    record Extent(long offset, int length, int firstRow, int endRow) {}

    private static final Set<CompressionCodecName> CODECS = Set.of(
            CompressionCodecName.UNCOMPRESSED,
            CompressionCodecName.ZSTD,
            CompressionCodecName.SNAPPY,
            CompressionCodecName.GZIP,
            CompressionCodecName.LZ4_RAW);

    private final CompressionCodecName codec;
    private final Statistics<?> noStatistics;
    private final Queue<Supplier<DataPage>> pages = new ArrayDeque<>();
    private @Nullable DictionaryPage dictionary;
    private long valueCount;

    ColumnPages(ColumnChunkMetaData chunk) {
        this.codec = chunk.getCodec();
        this.noStatistics =
                Statistics.getBuilderForReading(chunk.getPrimitiveType()).build();
        if (!CODECS.contains(codec)) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED, "Parquet compression " + codec + " is not supported")
                    .withHint("Write the file with Zstandard, Snappy, gzip or LZ4_RAW.");
        }
    }

    /** Parses the pages of an extent that starts at {@code offset} in {@code buffer}. */
    void add(byte[] buffer, int offset, Extent extent) throws IOException {
        ByteArrayInputStream input = new ByteArrayInputStream(buffer, offset, extent.length());
        long row = extent.firstRow();
        while (input.available() > 0) {
            PageHeader header = Util.readPageHeader(input);
            int start = offset + extent.length() - input.available();
            input.skipNBytes(header.getCompressed_page_size());
            row += addPage(header, buffer, start, row);
        }
        // No checksum covers page headers, so compare their row counts with the footer.
        if (row != extent.endRow()) {
            throw new ParquetDecodingException("pages end at row " + row + ", expected " + extent.endRow());
        }
        valueCount += row - extent.firstRow();
    }

    /** Verifies and adds a page. Returns its number of values, which is its number of rows unless it is repeated. */
    int addPage(PageHeader header, byte[] buffer, int start, long firstRow) {
        CRC32 crc = new CRC32();
        crc.update(buffer, start, header.getCompressed_page_size());
        if (header.isSetCrc() && header.getCrc() != (int) crc.getValue()) {
            throw new ParquetDecodingException("page checksum mismatch");
        }
        int storedBytes = header.getCompressed_page_size();
        int sizeBytes = header.getUncompressed_page_size();
        return switch (header.getType()) {
            case DICTIONARY_PAGE -> {
                DictionaryPageHeader page = header.getDictionary_page_header();
                if (page.getNum_values() > sizeBytes) {
                    throw new ParquetDecodingException("invalid dictionary size " + page.getNum_values());
                }
                dictionary = new DictionaryPage(
                        decompress(buffer, start, storedBytes, sizeBytes),
                        page.getNum_values(),
                        CONVERTER.getEncoding(page.getEncoding()));
                yield 0;
            }
            case DATA_PAGE -> {
                DataPageHeader page = header.getData_page_header();
                pages.add(() -> new DataPageV1(
                        decompress(buffer, start, storedBytes, sizeBytes),
                        page.getNum_values(),
                        sizeBytes,
                        firstRow,
                        page.getNum_values(),
                        noStatistics,
                        CONVERTER.getEncoding(page.getRepetition_level_encoding()),
                        CONVERTER.getEncoding(page.getDefinition_level_encoding()),
                        CONVERTER.getEncoding(page.getEncoding())));
                yield page.getNum_values();
            }
            case DATA_PAGE_V2 -> {
                // Other writers may use this format, in which the levels precede the values and are not compressed.
                DataPageHeaderV2 page = header.getData_page_header_v2();
                int repetitionBytes = page.getRepetition_levels_byte_length();
                int levelBytes = repetitionBytes + page.getDefinition_levels_byte_length();
                pages.add(() -> DataPageV2.uncompressed(
                        page.getNum_rows(),
                        page.getNum_nulls(),
                        page.getNum_values(),
                        firstRow,
                        BytesInput.from(buffer, start, repetitionBytes),
                        BytesInput.from(buffer, start + repetitionBytes, levelBytes - repetitionBytes),
                        CONVERTER.getEncoding(page.getEncoding()),
                        page.isIs_compressed() && sizeBytes > levelBytes
                                ? decompress(
                                        buffer, start + levelBytes, storedBytes - levelBytes, sizeBytes - levelBytes)
                                : BytesInput.from(buffer, start + levelBytes, sizeBytes - levelBytes),
                        noStatistics));
                yield page.getNum_values();
            }
            case INDEX_PAGE -> 0;
        };
    }

    private BytesInput decompress(byte[] buffer, int start, int storedBytes, int sizeBytes) {
        if (codec == CompressionCodecName.UNCOMPRESSED) {
            return BytesInput.from(buffer, start, storedBytes);
        }
        // Validate the header's size against the checksummed frame before allocating.
        long frameBytes = codec == CompressionCodecName.ZSTD ? Zstd.getFrameContentSize(buffer, start, storedBytes) : 0;
        if (sizeBytes >= 0 && (frameBytes <= 0 || frameBytes == sizeBytes)) {
            byte[] bytes = new byte[sizeBytes];
            long length = switch (codec) {
                case SNAPPY -> new SnappyDecompressor().decompress(buffer, start, storedBytes, bytes, 0, sizeBytes);
                case LZ4_RAW -> new Lz4Decompressor().decompress(buffer, start, storedBytes, bytes, 0, sizeBytes);
                case GZIP -> gunzip(new ByteArrayInputStream(buffer, start, storedBytes), bytes);
                default -> Zstd.decompressByteArray(bytes, 0, sizeBytes, buffer, start, storedBytes);
            };
            if (length == sizeBytes) {
                return BytesInput.from(bytes);
            }
        }
        throw new ParquetDecodingException("page does not decompress to " + sizeBytes + " bytes");
    }

    /** Returns the decompressed length, or -1 if it exceeds the array. */
    private static int gunzip(InputStream stored, byte[] bytes) {
        try (InputStream input = new GZIPInputStream(stored)) {
            int length = input.readNBytes(bytes, 0, bytes.length);
            return input.read() < 0 ? length : -1;
        } catch (IOException e) {
            throw new ParquetDecodingException("invalid gzip data", e);
        }
    }

    @Override
    public @Nullable DictionaryPage readDictionaryPage() {
        return dictionary;
    }

    @Override
    public long getTotalValueCount() {
        return valueCount;
    }

    @Override
    public @Nullable DataPage readPage() {
        return pages.isEmpty() ? null : pages.remove().get();
    }
}
