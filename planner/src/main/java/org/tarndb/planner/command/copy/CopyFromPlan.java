package org.tarndb.planner.command.copy;

import java.io.IOException;
import java.io.Reader;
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
        /** The record that is being inserted, or null while the input is read. */
        private @Nullable Fields current;

        /** The name of the column that is being converted, for errors. */
        private @Nullable String column;

        private @Nullable Object field;

        private long skipped;

        Loader(RecordReader records, StatementContext context) {
            this.records = records;
            this.context = context;
        }

        /** @param fileBytes the size of the input, or 0 if it is unknown */
        Result load(StatementScope scope, long fileBytes) throws IOException {
            TableWriter writer = new TableWriter(TableModify.insertInto(target), scope, context);
            boolean encodes = writer.acceptsEncodedRows() && needsOnlyFields();
            if (writer.acceptsEncodedRows() && filter == RowExpr.TRUE) {
                scope.rows().expectBytes(fileBytes);
            }
            int stampBytes = scope.rows().stampBytes();
            Supplier<ToLongFunction<Fields>> preparers = () -> {
                SessionInfo session = context.session();
                return record -> prepare(record, session, encodes ? stampBytes : -1);
            };
            try (ReadAheadRecords input = new ReadAheadRecords(records, scope.workers(), preparers, context.memory())) {
                records.readHeader();
                for (Fields record; (record = input.next()) != null; current = null) {
                    current = record;
                    context.cancellation().throwIfCancelled();
                    if (insert(record, writer)) {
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

        /**
         * Does the work for a record that has no effects, on any thread. A record for which it fails stays unprepared, so
         * that {@link #insert} finds the error in its turn.
         *
         * @param stampBytes the room for the stamp, or -1 if the row must not be encoded yet
         * @return the heap size of the result
         */
        private long prepare(Fields record, SessionInfo session, int stampBytes) {
            if (record.hasDefaults()) {
                return 0;
            }
            try {
                long bytes = 0;
                @Nullable Object[] row = new @Nullable Object[defaults.size()];
                for (int i = 0; i < ordinals.size(); i++) {
                    int ordinal = ordinals.get(i);
                    Object text = record.get(i);
                    requireDecoded(text);
                    Object value = target.assign(ordinal, text, records.type(i), session);
                    row[ordinal] = value;
                    bytes += value == null || stampBytes >= 0
                            ? 0
                            : table().layout().type(ordinal).heapBytes(value);
                }
                byte[] encoded = stampBytes < 0 ? null : target.encode(row, stampBytes);
                record.encoded = encoded;
                record.converted = encoded == null ? row : null;
                record.convertedIn = session;
                return encoded == null ? bytes + (long) Integer.BYTES * row.length : encoded.length;
            } catch (RuntimeException | StackOverflowError e) {
                return 0;
            }
        }

        private void requireDecoded(@Nullable Object value) {
            if (value instanceof String text) {
                CopyFiles.requireDecoded(text, options.encoding);
            }
        }

        /** Inserts the row of a record. Returns false if it is skipped. */
        private boolean insert(Fields record, TableWriter writer) {
            // A trigger or function of an earlier row may have changed the settings.
            SessionInfo used = record.convertedIn;
            SessionInfo session = context.session();
            boolean isPrepared = used != null
                    && (used == session
                            || (used.zone().equals(session.zone())
                                    && used.style().equals(session.style())));
            if (isPrepared && record.encoded != null) {
                writer.insertEncoded(record.encoded);
                return true;
            }
            @Nullable Object[] row = new @Nullable Object[defaults.size()];
            if (!convert(record, isPrepared ? record.converted : null, row)
                    || !filter.test(ordinal -> row[ordinal], context)) {
                return false;
            }
            writer.insert(row);
            return true;
        }

        /** Fills a row from a record, or from its converted values if there are any. Returns false if it is skipped. */
        private boolean convert(Fields record, @Nullable Object @Nullable [] converted, @Nullable Object[] row) {
            for (int i = 0; i < ordinals.size(); i++) {
                field = record.get(i);
                column = options.columns.get(i);
                boolean valid = convertField(i, record.isDefault(i), converted, row);
                column = null;
                if (!valid) {
                    return false;
                }
            }
            for (ColumnValue value : omitted) {
                target.assign(value, unused -> null, row, context);
            }
            return true;
        }

        private boolean convertField(
                int index, boolean isDefault, @Nullable Object @Nullable [] converted, @Nullable Object[] row) {
            int ordinal = ordinals.get(index);
            if (isDefault) {
                if (target.table().columns().get(ordinal).effectiveDefault() == null) {
                    throw RecordReader.badFormat("unexpected default marker for a column without a default");
                }
                target.assign(defaults.get(ordinal), unused -> null, row, context);
            } else {
                requireDecoded(converted == null ? field : null);
                try {
                    row[ordinal] = converted != null
                            ? converted[ordinal]
                            : target.assign(ordinal, field, records.type(index), context.session());
                    target.checkDomain(ordinal, row, context);
                } catch (TarnException e) { // The cause is the same error without the column name.
                    skipOrThrow(e.getCause() instanceof TarnException cause ? cause : e);
                    return false;
                }
            }
            return true;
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
            if (column == null) {
                return line;
            }
            return line + ", column " + column + (options.binary ? "" : ": " + quote(field));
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
