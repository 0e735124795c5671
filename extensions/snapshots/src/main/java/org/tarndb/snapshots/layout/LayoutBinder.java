package org.tarndb.snapshots.layout;

import java.util.ArrayList;
import java.util.List;
import org.apache.iceberg.transforms.Transforms;
import org.tarndb.snapshots.iceberg.IcebergSchemas;
import org.tarndb.snapshots.layout.FileLayout.PartitionColumn;
import org.tarndb.snapshots.layout.FileLayout.SortColumn;
import org.tarndb.snapshots.layout.LayoutParser.PartitionTerm;
import org.tarndb.snapshots.layout.LayoutParser.SortTerm;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.schema.FileSchema;
import org.tarndb.snapshots.schema.FileType;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The resolver and validator of the columns named in layout options. */
final class LayoutBinder {
    /**
     * The transform that in practice gives each UUID its own partition. Manifest lists record the range of the
     * partition values, and Iceberg's implementations disagree on the order of UUIDs.
     */
    private static final String UUID_IDENTITY = "bucket[" + Integer.MAX_VALUE + "]";

    private final TableDef table;
    private final FileSchema schema;

    LayoutBinder(TableDef table, FileSchema schema) {
        this.table = table;
        this.schema = schema;
    }

    List<PartitionColumn> partitions(List<PartitionTerm> terms) {
        List<PartitionColumn> columns = new ArrayList<>();
        for (PartitionTerm term : terms) {
            PartitionColumn column = partition(term);
            if (columns.stream().anyMatch(column::isRedundantTo)) {
                throw invalid(
                        LayoutOptions.PARTITION_BY, term.column(), "is repeated or has more than one time transform");
            }
            columns.add(column);
        }
        return columns;
    }

    private PartitionColumn partition(PartitionTerm term) {
        FileColumn column = find(term.column(), LayoutOptions.PARTITION_BY);
        if (column.fileType() == FileType.FORMATTED) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            describe(LayoutOptions.PARTITION_BY, term.column()) + "is of type " + column.sqlType()
                                    + ", which cannot be used for partitioning")
                    .withDetail("The type has no native Iceberg equivalent.");
        }
        if (!Transforms.fromString(term.transform()).canTransform(IcebergSchemas.type(column))) {
            throw new TarnException(
                    ErrorCode.DATATYPE_MISMATCH,
                    describe(LayoutOptions.PARTITION_BY, term.column()) + "is of type " + column.sqlType()
                            + ", which does not support transform " + term.transform());
        }
        boolean byUuid = column.fileType() == FileType.UUID && term.transform().equals("identity");
        return new PartitionColumn(column, byUuid ? UUID_IDENTITY : term.transform());
    }

    List<SortColumn> sorts(List<SortTerm> terms) {
        List<SortColumn> columns = new ArrayList<>();
        for (SortTerm term : terms) {
            FileColumn column = find(term.column(), LayoutOptions.SORT_BY);
            if (column.fileType() == FileType.FORMATTED) {
                throw new TarnException(
                                ErrorCode.FEATURE_NOT_SUPPORTED,
                                describe(LayoutOptions.SORT_BY, term.column()) + "is of type " + column.sqlType()
                                        + ", which cannot be used for sorting")
                        .withDetail("The values are published as text, which has a different sort order.");
            }
            if (columns.stream().anyMatch(other -> other.column().equals(column))) {
                throw invalid(LayoutOptions.SORT_BY, term.column(), "is specified more than once");
            }
            columns.add(new SortColumn(column, schema.indexOf(column.fieldId()), term.descending(), term.nullsFirst()));
        }
        return columns;
    }

    private FileColumn find(String name, String option) {
        for (int ordinal = 0; ordinal < table.columns().size(); ordinal++) {
            if (table.columns().get(ordinal).name().equals(name)) {
                return schema.columns().get(schema.indexOf(schema.valueFieldId(ordinal)));
            }
        }
        throw new TarnException(ErrorCode.UNDEFINED_COLUMN, describe(option, name) + "does not exist");
    }

    private TarnException invalid(String option, String column, String reason) {
        return new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, describe(option, column) + reason);
    }

    private String describe(String option, String column) {
        return option + " column \"" + column + "\" of table \"" + table.name() + "\" ";
    }
}
