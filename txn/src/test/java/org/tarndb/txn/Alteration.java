package org.tarndb.txn;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.RowExpression;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.ddl.ForeignKeySpec;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.schema.SchemaEditor;

/**
 * The changes that tests run as jobs, each with a model of its effect on a row. They apply to {@link #TABLE}, and can be
 * combined in the order of their declaration.
 */
enum Alteration {
    /** Converts an indexed column, and fails for 0. */
    DIVIDE_B,
    /** Reverses the order of the primary key. */
    REVERSE_KEY,
    /** Converts a unique column, so that neighboring values collide. */
    HALVE_C,
    /** Adds a computed column. */
    GENERATE_D,
    /** Replaces the primary key with column C. */
    NEW_KEY,
    /** Adds a column with a default, and an index that covers it. */
    INDEX_E,
    /** Adds a column whose default counts as volatile. */
    FILL_F,
    NOT_NULL_B,
    CHECK_B,
    /** References {@link #PARENT}, which has the keys below {@link #B_LIMIT}. */
    REFERENCE_B;

    static final int ID = 0;
    static final int A = 1;
    static final int B = 2;
    static final int C = 3;
    static final int B_LIMIT = 50;
    static final ObjectName PARENT = new ObjectName("public", "P");

    /** Table T with an immutable ID, primary key A, an index on B that includes C, and a unique index on C. */
    static final TableSpec TABLE = new TableSpec(
            TestDatabase.T,
            List.of(column("ID", false), column("A", false), column("B", true), column("C", true)),
            List.of(A),
            "T_PKEY",
            List.of(
                    new IndexSpec("T_B", shape(false, B).withIncluded(List.of(C)), false, new TreeMap<>()),
                    new IndexSpec("T_C", shape(true, C), true, new TreeMap<>())));

    static ColumnDef column(String name, boolean nullable) {
        return new ColumnDef(name, SqlType.INTEGER, nullable, null);
    }

    private static IndexShape shape(boolean unique, Integer... ordinals) {
        return new IndexShape(
                List.of(ordinals).stream()
                        .map(ordinal -> new IndexColumn(ordinal, false, false))
                        .toList(),
                unique);
    }

    /** Creates {@link #PARENT} with the keys below a limit. */
    static void createParent(TestDatabase db, int keys) {
        db.run("load", () -> {
            Transaction transaction = db.begin();
            transaction.execute("CREATE", Cancellation.never(), scope -> {
                TableDef parent = scope.schema()
                        .createTable(
                                new TableSpec(PARENT, List.of(column("K", false)), List.of(0), "P_PKEY", List.of()));
                for (long key = 0; key < keys; key++) {
                    scope.rows().insert(parent, parent.layout().encode(new Object[] {key}));
                }
                return 0;
            });
            transaction.commit();
        });
    }

    void apply(SchemaEditor schema) {
        TableDef table = table(schema);
        switch (this) {
            case DIVIDE_B -> convert(schema, "B", "49 / B");
            case REVERSE_KEY -> convert(schema, "A", "5000 - A");
            case HALVE_C -> convert(schema, "C", "C / 2");
            case GENERATE_D -> {
                schema.alterTable(table, new TableAlteration.AddColumn(column("D", true), null));
                convert(schema, "D", "A + ID");
            }
            case NEW_KEY -> {
                TableDef keyless = schema.alterTable(table, new TableAlteration.ChangePrimaryKey(List.of(), "T_PKEY"));
                schema.alterTable(keyless, new TableAlteration.ChangePrimaryKey(List.of(C), "T_NEW_KEY"));
            }
            case INDEX_E -> {
                TableDef wider = schema.alterTable(table, new TableAlteration.AddColumn(column("E", true), 7L));
                schema.indexes()
                        .createIndex(
                                wider,
                                new IndexSpec("T_E", shape(true, wider.ordinalOf("E"), ID), false, new TreeMap<>()));
            }
            case FILL_F -> fill(schema, "F", "9");
            case NOT_NULL_B ->
                schema.alterTable(
                        table,
                        new TableAlteration.ChangeColumn(
                                B, table.columns().get(B).withNullable(false)));
            case CHECK_B -> schema.constraints().addCheck(table, new CheckDef("T_CHECK", new StoredSql("B < 50")));
            case REFERENCE_B ->
                schema.constraints()
                        .addForeignKey(
                                table,
                                new ForeignKeySpec(
                                        "T_FKEY",
                                        List.of(B),
                                        PARENT,
                                        List.of(),
                                        ReferentialAction.CASCADE,
                                        ReferentialAction.NO_ACTION,
                                        false,
                                        false,
                                        false,
                                        List.of()));
        }
    }

    private static TableDef table(SchemaEditor schema) {
        return Objects.requireNonNull(schema.latestCatalog().table(TestDatabase.T));
    }

    static TableDef fill(SchemaEditor schema, String column, String sql) {
        TableDef table = schema.alterTable(table(schema), new TableAlteration.AddColumn(column(column, true), null));
        TableAlteration.Using using = new TableAlteration.Using(SqlType.INTEGER, row -> Long.valueOf(sql), sql, true);
        return schema.alterTable(
                table, new TableAlteration.ChangeType(table.ordinalOf(column), SqlType.INTEGER, ZoneOffset.UTC, using));
    }

    private static void convert(SchemaEditor schema, String column, String sql) {
        TableDef table = table(schema);
        RowExpression value = new TestExpressions().compile(table, sql);
        TableAlteration.Using using =
                new TableAlteration.Using(SqlType.INTEGER, row -> value.evaluate(table.layout(), row), sql, false);
        schema.alterTable(
                table, new TableAlteration.ChangeType(table.ordinalOf(column), SqlType.BIGINT, ZoneOffset.UTC, using));
    }

    /** Returns a row after this change, or null if the row makes it fail. */
    @Nullable
    List<@Nullable Long> convert(List<@Nullable Long> before) {
        List<@Nullable Long> row = new ArrayList<>(before);
        Long b = row.get(B);
        Long c = row.get(C);
        switch (this) {
            case DIVIDE_B -> row.set(B, b == null || b == 0 ? null : 49 / b);
            case REVERSE_KEY -> row.set(A, 5000 - row.get(A));
            case HALVE_C -> row.set(C, c == null ? null : c / 2);
            case GENERATE_D -> row.add(row.get(A) + row.get(ID));
            case INDEX_E -> row.add(7L);
            case FILL_F -> row.add(9L);
            default -> {}
        }
        return (this == DIVIDE_B && b != null && b == 0) || !accepts(row) ? null : row;
    }

    /** Returns whether a row of the new definition satisfies the constraint that this change adds. */
    boolean accepts(List<@Nullable Long> row) {
        Long b = row.get(B);
        return switch (this) {
            case NEW_KEY -> row.get(C) != null;
            case NOT_NULL_B -> b != null;
            case CHECK_B, REFERENCE_B -> b == null || b < B_LIMIT;
            default -> true;
        };
    }
}
