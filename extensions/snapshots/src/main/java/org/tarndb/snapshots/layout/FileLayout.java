package org.tarndb.snapshots.layout;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.iceberg.NullOrder;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.ReplaceSortOrder;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SortDirection;
import org.apache.iceberg.SortField;
import org.apache.iceberg.SortOrder;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.UpdatePartitionSpec;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.expressions.Term;
import org.apache.iceberg.transforms.Transforms;
import org.tarndb.snapshots.iceberg.IcebergSchemas;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.schema.FileSchema;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.KeyPart;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The partitioning and sort order of a table's data files. Immutable. */
public final class FileLayout {
    private final List<PartitionColumn> partitions;
    private final List<SortColumn> sorts;

    private FileLayout(List<PartitionColumn> partitions, List<SortColumn> sorts) {
        this.partitions = List.copyOf(partitions);
        this.sorts = List.copyOf(sorts);
    }

    /**
     * Parses layout options and binds them to a table.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE for a syntax error; UNDEFINED_COLUMN; DATATYPE_MISMATCH if a
     *     transform does not apply to its column; FEATURE_NOT_SUPPORTED if a column has no native Iceberg type
     */
    public static FileLayout of(LayoutOptions options, TableDef table, FileSchema schema) {
        LayoutBinder binder = new LayoutBinder(table, schema);
        return new FileLayout(
                binder.partitions(LayoutParser.partitionTerms(options.partitionBy())),
                binder.sorts(LayoutParser.sortTerms(options.sortBy())));
    }

    public boolean isPartitioned() {
        return !partitions.isEmpty();
    }

    /** Returns whether each data file is sorted by row key. */
    public boolean isInKeyOrder() {
        return sorts.isEmpty();
    }

    List<SortColumn> sorts() {
        return sorts;
    }

    /** Returns whether a published table currently uses this layout. */
    public boolean matches(TableMetadata published) {
        return matches(published.spec())
                && matches(published.sortOrder())
                && partitions.stream().allMatch(partition -> hasTypeIn(published.schema(), partition));
    }

    private boolean matches(PartitionSpec spec) {
        return spec.fields().size() == partitions.size()
                && partitions.stream().allMatch(partition -> partition.isIn(spec.fields()));
    }

    private boolean matches(SortOrder order) {
        if (order.fields().size() != sorts.size()) {
            return false;
        }
        for (int i = 0; i < sorts.size(); i++) {
            if (!sorts.get(i).isSame(order.fields().get(i))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns whether the source column's type is unchanged. Partition values of different types are not comparable.
     */
    private static boolean hasTypeIn(Schema schema, PartitionColumn partition) {
        return IcebergSchemas.type(partition.column())
                .equals(schema.findType(partition.column().fieldId()));
    }

    /**
     * Removes partition fields and sort orders that use dropped columns. Must be called before the schema changes to
     * {@code next}.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE if a column has the name of a partition field
     */
    public void prepare(Table table, FileSchema next) {
        requireNoColumnNamedAsPartition(table, next);
        List<PartitionField> dropped = table.spec().fields().stream()
                .filter(field -> next.indexOf(field.sourceId()) < 0)
                .toList();
        if (!dropped.isEmpty()) {
            UpdatePartitionSpec update = table.updateSpec();
            dropped.forEach(field -> update.removeField(field.name()));
            update.commit();
        }
        if (table.sortOrder().fields().stream().anyMatch(field -> next.indexOf(field.sourceId()) < 0)) {
            table.replaceSortOrder().commit();
        }
    }

    /** Updates the table's partition spec and sort order to this layout, if they differ. */
    public void applyTo(Table table) {
        PartitionSpec spec = table.spec();
        if (!matches(spec)) {
            UpdatePartitionSpec update = table.updateSpec();
            spec.fields().stream()
                    .filter(field -> partitions.stream().noneMatch(partition -> partition.isSame(field)))
                    .forEach(field -> update.removeField(field.name()));
            partitions.stream()
                    .filter(partition -> !partition.isIn(spec.fields()))
                    .forEach(partition -> update.addField(partition.name(), partition.term()));
            update.commit();
        }
        if (!matches(table.sortOrder())) {
            ReplaceSortOrder update = table.replaceSortOrder();
            sorts.forEach(sort -> sort.addTo(update));
            update.commit();
        }
    }

    /** Rejects a name clash, for which Iceberg would write metadata that it cannot read back. */
    private void requireNoColumnNamedAsPartition(Table table, FileSchema next) {
        Set<String> names = new HashSet<>();
        partitions.forEach(partition -> names.add(partition.name()));
        table.specs().values().forEach(spec -> spec.fields().forEach(field -> names.add(field.name())));
        for (FileColumn column : next.columns()) {
            if (names.contains(column.name())) {
                throw new TarnException(
                                ErrorCode.INVALID_PARAMETER_VALUE,
                                "column \"" + column.name() + "\" conflicts with a partition field of \""
                                        + table.location() + "\"")
                        .withHint("Rename the column, or publish the table to another location.");
            }
        }
    }

    /** A partition field: a source column and a transform in Iceberg notation. */
    record PartitionColumn(FileColumn column, String transform) {
        /**
         * Returns the field name. It ends with the column's field ID to avoid clashing with a column name, which would make
         * the metadata unreadable. Fields of earlier specs cannot be renamed later.
         */
        String name() {
            String suffix = transform.replace('[', '_').replace("]", "");
            return column.name() + "_" + suffix + "_" + column.fieldId();
        }

        Term term() {
            return Expressions.transform(column.name(), Transforms.fromString(transform));
        }

        boolean isIn(Iterable<PartitionField> fields) {
            for (PartitionField field : fields) {
                if (isSame(field)) {
                    return true;
                }
            }
            return false;
        }

        boolean isSame(PartitionField field) {
            return field.sourceId() == column.fieldId()
                    && field.transform().toString().equals(transform);
        }

        /** Returns whether the fields are duplicates. Iceberg allows only one time transform per column. */
        boolean isRedundantTo(PartitionColumn other) {
            return column.equals(other.column)
                    && (transform.equals(other.transform) || (isTimeTransform() && other.isTimeTransform()));
        }

        private boolean isTimeTransform() {
            return switch (transform) {
                case "year", "month", "day", "hour" -> true;
                default -> false;
            };
        }
    }

    /**
     * A column of a sort order.
     *
     * @param position the column's position in the file schema
     */
    record SortColumn(FileColumn column, int position, boolean descending, boolean nullsFirst) {
        KeyPart part() {
            return new KeyPart(column.sqlType(), true, descending, nullsFirst);
        }

        SortDirection direction() {
            return descending ? SortDirection.DESC : SortDirection.ASC;
        }

        NullOrder nulls() {
            return nullsFirst ? NullOrder.NULLS_FIRST : NullOrder.NULLS_LAST;
        }

        void addTo(ReplaceSortOrder order) {
            if (descending) {
                order.desc(column.name(), nulls());
            } else {
                order.asc(column.name(), nulls());
            }
        }

        boolean isSame(SortField field) {
            return field.sourceId() == column.fieldId()
                    && field.transform().isIdentity()
                    && field.direction() == direction()
                    && field.nullOrder() == nulls();
        }
    }
}
