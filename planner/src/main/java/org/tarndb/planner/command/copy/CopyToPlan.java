package org.tarndb.planner.command.copy;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.time.ZoneId;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.BinaryCopyStream;
import org.tarndb.planner.api.CopyFormat;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.ExportPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.snapshot.ParquetFormat;

/** The plan for COPY TO. A null {@code file} stands for STDOUT. */
record CopyToPlan(StatementPlan source, @Nullable String file, CopyOptions options) implements ExportPlan {
    private static final int MIN_BUFFER_BYTES = 1 << 18;
    private static final int MAX_BUFFER_BYTES = 64 << 20;

    @Override
    public long export(Rows rows, StatementContext context) {
        ParquetFormat parquet = options.parquet ? ParquetFormat.find() : null;
        try (OutputStream opened = file == null ? null : CopyFiles.create(file, context)) {
            if (parquet != null) {
                return writeParquet(parquet, rows, opened == null ? context.takeCopyOutputStream() : opened, context);
            }
            if (opened == null) {
                return options.binary ? writeBinary(rows, context) : write(rows, context.copyOutput(), context);
            }
            try (Writer text = new OutputStreamWriter(opened, options.encoding.newEncoder())) {
                return write(rows, new BufferedWriter(text), context);
            }
        } catch (CharacterCodingException e) {
            throw new TarnException(
                    ErrorCode.UNTRANSLATABLE_CHARACTER,
                    "character has no equivalent in encoding \"" + options.encoding + "\"",
                    e);
        } catch (IOException e) {
            throw new TarnException(ErrorCode.IO_ERROR, "could not write COPY data: " + e.getMessage(), e);
        }
    }

    @Override
    public CopyFormat copyFormat() {
        return options.format();
    }

    /** Writes each row in one call, because the server sends each call as a message. */
    private long write(Rows rows, Writer out, StatementContext context) throws IOException {
        if (options.header != CopyOptions.Header.NONE) {
            out.append(line(options.columns.toArray(String[]::new), new BitSet()));
        }
        @Nullable String[] fields = new @Nullable String[options.columns.size()];
        ZoneId zone = context.session().zone();
        long count = 0;
        for (; rows.next(); count++) {
            context.cancellation().throwIfCancelled();
            for (int i = 0; i < fields.length; i++) {
                Object value = rows.get(i);
                fields[i] = value == null
                        ? null
                        : rows.columns()
                                .get(i)
                                .type()
                                .format(value, zone, context.session().style());
            }
            out.append(line(fields, options.forceQuote));
        }
        out.flush();
        return count;
    }

    private static long writeBinary(Rows rows, StatementContext context) throws IOException {
        BinaryCopyStream out = context.takeBinaryCopy();
        long count = 0;
        for (; rows.next(); count++) {
            context.cancellation().throwIfCancelled();
            out.writeRow(rows);
        }
        return count;
    }

    private static long writeParquet(ParquetFormat format, Rows rows, OutputStream out, StatementContext context)
            throws IOException {
        List<SqlType.Field> columns = rows.columns().stream()
                .map(column -> new SqlType.Field(column.label(), column.type()))
                .toList();
        int bufferBytes = (int) Math.max(
                MIN_BUFFER_BYTES, Math.min(MAX_BUFFER_BYTES, context.memory().shareBytes() / 4));
        try (ParquetFormat.RowSink sink =
                format.write(out, columns, bufferBytes, context.memory().newReservation()::add)) {
            long count = 0;
            for (; rows.next(); count++) {
                context.cancellation().throwIfCancelled();
                @Nullable Object[] row = new @Nullable Object[columns.size()];
                for (int i = 0; i < row.length; i++) {
                    row[i] = rows.get(i);
                }
                sink.write(row);
            }
            sink.finish();
            return count;
        }
    }

    private StringBuilder line(@Nullable String[] fields, BitSet forceQuote) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < fields.length; i++) {
            if (i > 0) {
                line.append(options.delimiter);
            }
            String field = fields[i];
            if (field != null && field.indexOf(0) >= 0) {
                throw new TarnException(
                                ErrorCode.CHARACTER_NOT_IN_REPERTOIRE,
                                "column \"" + options.columns.get(i) + "\" contains U+0000, which COPY cannot load")
                        .withHint("Remove it with regexp_replace(value, '\\x00', '', 'g').");
            }
            if (field == null) {
                line.append(options.nullText);
            } else if (!options.csv) {
                appendEscaped(field, line);
            } else if (forceQuote.get(i) || needsQuotes(field)) {
                appendQuoted(field, line);
            } else {
                line.append(field);
            }
        }
        return line.append('\n');
    }

    private void appendEscaped(String field, StringBuilder line) {
        for (int i = 0; i < field.length(); i++) {
            char c = field.charAt(i);
            int control = c < ' ' ? TextRecordReader.CONTROLS.indexOf(c) : -1;
            if (control >= 0 || c == '\\' || c == options.delimiter) {
                line.append('\\');
            }
            line.append(control >= 0 ? TextRecordReader.LETTERS.charAt(control) : c);
        }
    }

    private boolean needsQuotes(String field) {
        return field.equals(options.nullText)
                || (options.columns.size() == 1 && field.equals("\\."))
                || field.indexOf(options.delimiter) >= 0
                || field.indexOf(options.quote) >= 0
                || field.indexOf('\n') >= 0
                || field.indexOf('\r') >= 0;
    }

    private void appendQuoted(String field, StringBuilder line) {
        line.append(options.quote);
        for (int i = 0; i < field.length(); i++) {
            char c = field.charAt(i);
            if (c == options.quote || c == options.escape) {
                line.append(options.escape);
            }
            line.append(c);
        }
        line.append(options.quote);
    }
}
