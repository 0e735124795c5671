package org.tarndb.snapshots.layout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.snapshots.layout.LayoutParser.PartitionTerm;
import org.tarndb.snapshots.layout.LayoutParser.SortTerm;
import org.tarndb.snapshots.schema.FileSchema;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** Tests parsing and validation of layout options. */
class FileLayoutTest {
    private static final TableDef TABLE = TableDef.builder(1, new ObjectName("public", "t"))
            .columns(List.of(
                    new ColumnDef("id", SqlType.BIGINT, false, null),
                    new ColumnDef("name", SqlType.VARCHAR, true, null),
                    new ColumnDef("a \"name\", odd", SqlType.VARCHAR, true, null),
                    new ColumnDef("day", SqlType.DATE, true, null),
                    new ColumnDef("at", SqlType.TIMESTAMP_TZ, true, null),
                    new ColumnDef("x", SqlType.DOUBLE, true, null),
                    new ColumnDef("wide", SqlType.decimal(60, 2), true, null),
                    new ColumnDef("duration", SqlType.INTERVAL, true, null)))
            .primaryKey(List.of(0), "t_pkey")
            .build();

    private static FileLayout layout(@Nullable String partitionBy, @Nullable String sortBy) {
        return FileLayout.of(new LayoutOptions(partitionBy, sortBy), TABLE, FileSchema.of(TABLE));
    }

    @Test
    void parsesTerms() {
        assertEquals(
                List.of(
                        new PartitionTerm("identity", "name"),
                        new PartitionTerm("identity", "a \"name\", odd"),
                        new PartitionTerm("bucket[16]", "id"),
                        new PartitionTerm("identity", "bucket"),
                        new PartitionTerm("truncate[10]", "Name"),
                        new PartitionTerm("day", "day")),
                LayoutParser.partitionTerms(
                        " name,\"a \"\"name\"\", odd\" ,Bucket( 16 , id ), bucket, TRUNCATE(10,\"Name\"), day(day)"));
        assertEquals(
                List.of(
                        new SortTerm("a", false, false),
                        new SortTerm("b", true, true),
                        new SortTerm("c", true, false),
                        new SortTerm("DESC", false, true)),
                LayoutParser.sortTerms("a, b desc, c DESC NULLS LAST, \"DESC\" asc nulls first"));
    }

    @Test
    void defaultsToUnpartitionedKeyOrder() {
        for (String none : List.of("", "  ")) {
            assertTrue(!layout(none, none).isPartitioned() && layout(none, none).isInKeyOrder());
        }
        assertTrue(!layout(null, null).isPartitioned() && layout(null, null).isInKeyOrder());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
                    missing; UNDEFINED_COLUMN
                    "Id"; UNDEFINED_COLUMN
                    bucket(4, missing); UNDEFINED_COLUMN
                    week(day); INVALID_PARAMETER_VALUE
                    bucket(id); INVALID_PARAMETER_VALUE
                    bucket(0, id); INVALID_PARAMETER_VALUE
                    bucket(4294967296, id); INVALID_PARAMETER_VALUE
                    bucket(4, id; INVALID_PARAMETER_VALUE
                    bucket(4, id) name; INVALID_PARAMETER_VALUE
                    name,; INVALID_PARAMETER_VALUE
                    , name; INVALID_PARAMETER_VALUE
                    name + 1; INVALID_PARAMETER_VALUE
                    day(at), hour(at); INVALID_PARAMETER_VALUE
                    name, id, name; INVALID_PARAMETER_VALUE
                    hour(day); DATATYPE_MISMATCH
                    year(name); DATATYPE_MISMATCH
                    bucket(4, x); DATATYPE_MISMATCH
                    truncate(4, at); DATATYPE_MISMATCH
                    wide; FEATURE_NOT_SUPPORTED
                    duration; FEATURE_NOT_SUPPORTED
                    """)
    void rejectsInvalidPartitioning(String partitionBy, ErrorCode code) {
        TarnException failure = assertThrows(TarnException.class, () -> layout(partitionBy, null));
        assertEquals(code, failure.code(), failure.toString());
        assertTrue(failure.toString().contains("partition_by"), failure.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
                    missing; UNDEFINED_COLUMN
                    id down; INVALID_PARAMETER_VALUE
                    id nulls; INVALID_PARAMETER_VALUE
                    bucket(4, id); INVALID_PARAMETER_VALUE
                    id, name, id desc; INVALID_PARAMETER_VALUE
                    wide; FEATURE_NOT_SUPPORTED
                    """)
    void rejectsInvalidSortOrder(String sortBy, ErrorCode code) {
        TarnException failure = assertThrows(TarnException.class, () -> layout(null, sortBy));
        assertEquals(code, failure.code(), failure.toString());
        assertTrue(failure.toString().contains("sort_by"), failure.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
                    bucket(99999999999, id); 99999999999 is not between 1 and 2147483647
                    bucket(2147483648, id); 2147483648 is not between 1 and 2147483647
                    bucket(123456789012345678901234567890, id); 123456789012345678901234567890 is not
                    bucket(0, id); 0 is not between 1
                    bucket(id,4); at or near "id,4)"
                    bucket(4 , id)  12345678901 more; at or near "12345678901 more"
                    bucket(4, id) "a ""b"" c"; at or near ""a ""b"" c""
                    """)
    void errorQuotesOriginalText(String partitionBy, String quoted) {
        String message = assertThrows(TarnException.class, () -> layout(partitionBy, null))
                .toString();
        assertTrue(message.contains(quoted), message);
        assertTrue(message.contains("\"" + partitionBy + "\""), message);
    }

    @Test
    void errorNamesTableAndColumn() {
        String message =
                assertThrows(TarnException.class, () -> layout("missing", null)).toString();
        assertTrue(message.contains("table \"t\"") && message.contains("missing"), message);
    }
}
