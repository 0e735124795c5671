package org.tarndb.planner.command.copy;

import java.io.IOException;
import java.io.Reader;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.planner.api.CopyFormat;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.exec.Explainer;
import org.tarndb.planner.exec.modify.ColumnValue;
import org.tarndb.planner.exec.modify.RowAssembler;
import org.tarndb.planner.exec.modify.RowExpr;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.modify.TableWriter;
import org.tarndb.planner.exec.statement.DmlPlan;
import org.tarndb.planner.exec.statement.StatementContext;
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
            return new Loader(records(opened, context), context).load(scope);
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
        /** The name of the column that is being converted, for errors. */
        private @Nullable String column;

        private @Nullable Object field;

        private long skipped;

        Loader(RecordReader records, StatementContext context) {
            this.records = records;
            this.context = context;
        }

        Result load(StatementScope scope) throws IOException {
            TableWriter writer = new TableWriter(TableModify.insertInto(target), scope, context);
            try {
                records.readHeader();
                while (records.next()) {
                    context.cancellation().throwIfCancelled();
                    @Nullable Object[] row = new @Nullable Object[defaults.size()];
                    if (convert(row) && filter.test(ordinal -> row[ordinal], context)) {
                        writer.insert(row);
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

        /** Fills a row from the current record. Returns false if the record is skipped. */
        private boolean convert(@Nullable Object[] row) {
            for (int i = 0; i < ordinals.size(); i++) {
                field = records.field(i);
                column = options.columns.get(i);
                boolean valid = convertField(i, ordinals.get(i), row);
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

        private boolean convertField(int index, int ordinal, @Nullable Object[] row) {
            if (records.isDefault(index)) {
                if (target.table().columns().get(ordinal).effectiveDefault() == null) {
                    throw RecordReader.badFormat("unexpected default marker for a column without a default");
                }
                target.assign(defaults.get(ordinal), unused -> null, row, context);
            } else {
                if (field instanceof String text) {
                    CopyFiles.requireDecoded(text, options.encoding);
                }
                try {
                    row[ordinal] = field == null
                            ? null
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
            String line = "COPY " + target.table().name().name() + ", line " + records.line();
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
