package org.tarndb.planner.command.copy;

import java.io.IOException;
import java.io.Reader;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.planner.api.CopyFormat;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.command.copy.RecordReader.Fields;
import org.tarndb.planner.exec.Explainer;
import org.tarndb.planner.exec.modify.ColumnValue;
import org.tarndb.planner.exec.modify.RowAssembler;
import org.tarndb.planner.exec.modify.RowExpr;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.modify.TableWriter;
import org.tarndb.planner.exec.statement.DmlPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.PlainValue;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.StatementScope;

/**
 * The plan for COPY FROM.
 *
 * @param ordinals the table column of each field
 * @param defaults the default of every table column
 * @param file the path, or null for STDIN
 */
record CopyFromPlan(
        RowAssembler target,
        List<Integer> ordinals,
        List<ColumnValue> defaults,
        RowExpr filter,
        @Nullable String file,
        CopyOptions options,
        List<SqlType> parameterTypes)
        implements DmlPlan {
    /** Bounds the memory that the client needs for the warnings about skipped rows. */
    private static final int MAX_WARNINGS = 1000;

    private static final int MAX_QUOTED_BYTES = 100;

    @Override
    public TableDef table() {
        return target.table();
    }

    @Override
    public Result run(StatementScope scope, StatementContext context) {
        try (FileHandle opened = file == null ? null : CopyFiles.open(file, context)) {
            return new Loader(records(opened, context), context).load(scope, opened == null ? 0 : opened.size());
        } catch (IOException e) {
            throw new TarnException(ErrorCode.IO_ERROR, "could not read COPY data: " + e.getMessage(), e);
        }
    }

    @Override
    public CopyFormat copyFormat() {
        return options.format();
    }

    @Override
    public List<SqlType> binaryInput() {
        return options.binary ? columnTypes() : List.of();
    }

    private List<SqlType> columnTypes() {
        return ordinals.stream()
                .map(ordinal -> target.table().columns().get(ordinal).type().unconstrained())
                .toList();
    }

    private RecordReader records(@Nullable FileHandle opened, StatementContext context) throws IOException {
        if (options.parquet) {
            return new ParquetRecordReader(opened, columnTypes(), options, context);
        }
        if (options.binary) {
            return new BinaryRecordReader(context.takeBinaryCopy(), binaryInput(), options);
        }
        Reader input = opened == null ? context.takeCopyInput() : CopyFiles.newReader(opened, copyFormat());
        return options.csv ? new CsvRecordReader(input, options) : new TextRecordReader(input, options);
    }

    @Override
    public Explainer.Node explain() {
        return Explainer.Node.heading("Copy " + target.table().name());
    }

    /** The state of one execution of COPY FROM. */
    private final class Loader {
        private final RecordReader records;
        private final StatementContext context;
        private final List<ColumnValue> omitted = defaults.stream()
                .filter(value -> !ordinals.contains(value.ordinal()))
                .toList();
        private final int[] fieldOrdinals =
                ordinals.stream().mapToInt(Integer::intValue).toArray();
        /** The record that is being inserted, or null while the input is read. */
        private @Nullable Fields current;

        /** The position of the field that is being converted, or -1. */
        private int field = -1;

        /** The room for the stamp in an encoded row, or -1 if rows must not be encoded in advance. */
        private int stampBytes;

        private long skipped;

        Loader(RecordReader records, StatementContext context) {
            this.records = records;
            this.context = context;
        }

        /** @param fileBytes the size of the input, or 0 if it is unknown */
        Result load(StatementScope scope, long fileBytes) throws IOException {
            TableWriter writer = new TableWriter(TableModify.insertInto(target), scope, context);
            if (writer.acceptsEncodedRows() && filter == RowExpr.TRUE) {
                scope.rows().expectBytes(fileBytes);
            }
            stampBytes = writer.acceptsEncodedRows() && needsOnlyFields()
                    ? scope.rows().stampBytes()
                    : -1;
            Supplier<ToLongFunction<Fields>> preparers = () -> {
                Preparer preparer = new Preparer();
                SessionInfo session = context.session();
                return record -> preparer.prepare(record, session);
            };
            Preparer own = new Preparer();
            try (ReadAheadRecords input = new ReadAheadRecords(records, scope.workers(), preparers, context.memory())) {
                records.readHeader();
                for (Fields record; (record = input.next()) != null; current = null) {
                    current = record;
                    context.cancellation().throwIfCancelled();
                    if (insert(record, own, writer)) {
                        scope.rows().checkUniqueKeys(); // Check each row, so that the error names its line.
                    }
                }
            } catch (TarnException e) {
                throw e.withContext(location());
            }
            if (skipped > 0 && !options.logVerbosity.equals("silent")) {
                context.session()
                        .services()
                        .warn(skipped + (skipped == 1 ? " row was" : " rows were")
                                + " skipped due to data type incompatibility");
            }
            return writer.result();
        }

        /** Returns whether making a row of a record's fields evaluates no expression. */
        private boolean needsOnlyFields() {
            return filter == RowExpr.TRUE
                    && ordinals.stream().noneMatch(target::checksDomain)
                    && omitted.stream()
                            .allMatch(value -> value.domainCheck() == null
                                    && value.value().source() instanceof Literal literal
                                    && literal.value() == null);
        }

        /** The part of the work for records that has no effects, and can run on any thread. Not thread-safe. */
        private final class Preparer {
            private final @Nullable Object[] values = new @Nullable Object[defaults.size()];
            private final PlainValue[] holders = new PlainValue[fieldOrdinals.length];

            Preparer() {
                Arrays.setAll(holders, i -> new PlainValue(table().layout().type(fieldOrdinals[i])));
            }

            /**
             * Converts a record, and returns the heap size of the result. A record for which that fails stays
             * unconverted, so that {@link #complete} finds the error in its turn.
             */
            long prepare(Fields record, SessionInfo session) {
                record.encoded = null;
                record.converted = null;
                record.convertedIn = session;
                if (record.hasDefaults()) {
                    return 0;
                }
                try {
                    for (int i = 0; i < holders.length; i++) {
                        record.requireValid(i);
                        values[fieldOrdinals[i]] = stampBytes >= 0 && record.parse(i, holders[i])
                                ? holders[i]
                                : convert(record, i, session);
                    }
                    if (stampBytes < 0) {
                        record.converted = values.clone();
                        return heapBytes(values);
                    }
                    record.encoded = target.tryEncode(values, stampBytes);
                    return record.encoded == null ? 0 : record.encoded.length;
                } catch (RuntimeException | StackOverflowError e) {
                    return 0;
                }
            }
        }

        private long heapBytes(@Nullable Object[] row) {
            long bytes = (long) Integer.BYTES * row.length;
            for (int i = 0; i < row.length; i++) {
                Object value = row[i];
                bytes += value == null ? 0 : table().layout().type(i).heapBytes(value);
            }
            return bytes;
        }

        /** Converts a {@linkplain Fields#requireValid valid} field to the type of its column, on any thread. */
        private @Nullable Object convert(Fields record, int index, SessionInfo session) {
            return target.assign(fieldOrdinals[index], record.get(index), records.type(index), session);
        }

        /** Inserts the row of a record. Returns false if it is skipped. */
        private boolean insert(Fields record, Preparer preparer, TableWriter writer) {
            // A trigger or function of an earlier row may have changed the settings.
            SessionInfo used = record.convertedIn;
            SessionInfo session = context.session();
            if (used != session
                    && (used == null
                            || !used.zone().equals(session.zone())
                            || !used.style().equals(session.style()))) {
                preparer.prepare(record, session);
            }
            if (record.encoded != null) {
                writer.insertEncoded(record.encoded);
                return true;
            }
            @Nullable
            Object[] row = record.converted != null ? record.converted : new @Nullable Object[defaults.size()];
            if (!complete(record, row) || !filter.test(ordinal -> row[ordinal], context)) {
                return false;
            }
            writer.insert(row);
            return true;
        }

        /** Evaluates the defaults and domains of a record's row. Returns false if the record is skipped. */
        private boolean complete(Fields record, @Nullable Object[] row) {
            boolean isValid = true;
            for (field = 0; isValid && field < fieldOrdinals.length; field++) {
                isValid = completeField(record, row);
            }
            field = -1;
            for (int i = 0; isValid && i < omitted.size(); i++) {
                target.assign(omitted.get(i), unused -> null, row, context);
            }
            return isValid;
        }

        private boolean completeField(Fields record, @Nullable Object[] row) {
            int ordinal = fieldOrdinals[field];
            if (record.isDefault(field)) {
                if (target.table().columns().get(ordinal).effectiveDefault() == null) {
                    throw RecordReader.badFormat("unexpected default marker for a column without a default");
                }
                target.assign(defaults.get(ordinal), unused -> null, row, context);
                return true;
            }
            if (record.converted == null) {
                record.requireValid(field);
            }
            try {
                if (record.converted == null) {
                    row[ordinal] = convert(record, field, context.session());
                }
                target.checkDomain(ordinal, row, context);
                return true;
            } catch (TarnException e) { // The cause is the same error without the column name.
                skipOrThrow(e.getCause() instanceof TarnException cause ? cause : e);
                return false;
            }
        }

        private void skipOrThrow(TarnException error) {
            if (options.rejectLimit == 0
                    || !ErrorCategory.of(error).isOneOf(ErrorCategory.DATA, ErrorCategory.CONSTRAINT)) {
                throw error;
            }
            if (++skipped > options.rejectLimit) {
                throw error.wrap(
                        ErrorCode.INVALID_TEXT_REPRESENTATION,
                        "skipped more than REJECT_LIMIT (" + options.rejectLimit
                                + ") rows due to data type incompatibility");
            }
            if (skipped <= MAX_WARNINGS && options.logVerbosity.equals("verbose")) {
                context.session().services().warn("skipping row: " + error.primaryMessage() + " (" + location() + ")");
            }
        }

        /** Returns the context of an error, in PostgreSQL's format. */
        private String location() {
            String line = "COPY " + target.table().name().name() + ", line "
                    + (current == null ? records.line() : current.line);
            if (current == null || field < 0 || !current.has(field)) {
                return line;
            }
            return line + ", column " + options.columns.get(field)
                    + (options.binary ? "" : ": " + quote(current.get(field)));
        }
    }

    private static String quote(@Nullable Object field) {
        if (field == null) {
            return "null input";
        }
        String text = field.toString();
        String start = Identifier.truncate(text, MAX_QUOTED_BYTES);
        return '"' + start + (start.length() < text.length() ? "..." : "") + '"';
    }
}
