package org.tarndb.planner.catalog;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.parser.script.Highlighter;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.PartitionBound;
import org.tarndb.storage.catalog.PartitionBound.Datum;
import org.tarndb.storage.catalog.PartitionKey.Strategy;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/** The key of a partitioned table and the bounds of its partitions, as PostgreSQL prints them. */
public final class PgPartitions {

    private static final ColumnDef CONDITION = new ColumnDef("", SqlType.BOOLEAN, true, null);

    private final Catalog catalog;
    private final TableDef parent;
    private final Strategy strategy;
    private final Definitions definitions;
    private final PgRelation key;

    public PgPartitions(Catalog catalog, TableDef parent, Definitions definitions) {
        this.catalog = catalog;
        this.parent = parent;
        this.strategy = Objects.requireNonNull(parent.partitionKey()).strategy();
        this.definitions = definitions;
        this.key = keyOf(catalog, parent);
    }

    /** Returns the partition key of a table in the form of an index. */
    public static PgRelation keyOf(Catalog catalog, TableDef table) {
        IndexEntries entries = catalog.partitions(table).key();
        return new PgRelation(0, table.name(), List.of(), entries.table(), entries.index());
    }

    /** Returns the text that follows PARTITION BY. */
    public String key() {
        return strategy + " "
                + list(IntStream.range(0, key.parts().size()).mapToObj(i -> key.keyPart(i, definitions, false)), ", ");
    }

    /** Returns the FOR VALUES or DEFAULT clause of a partition. */
    public String bound(TableDef partition) {
        PartitionBound bound = Objects.requireNonNull(partition.partitionBound());
        List<Datum> values = bound.values();
        if (bound.isDefault()) {
            return "DEFAULT";
        }
        return switch (strategy) {
            case HASH -> "FOR VALUES WITH (modulus " + bound.modulus() + ", remainder " + bound.remainder() + ")";
            case LIST -> "FOR VALUES IN " + list(values.stream().map(value -> print(0, value)), ", ");
            case RANGE ->
                "FOR VALUES FROM " + print(values.subList(0, values.size() / 2)) + " TO "
                        + print(values.subList(values.size() / 2, values.size()));
        };
    }

    private String print(List<Datum> values) {
        return list(IntStream.range(0, values.size()).mapToObj(i -> print(i, values.get(i))), ", ");
    }

    private String print(int part, Datum value) {
        if (value.row() == null) {
            return value.infinity() == 0 ? "NULL" : value.infinity() < 0 ? "MINVALUE" : "MAXVALUE";
        }
        ColumnDef target = new ColumnDef("", key.columns().get(part).type().unconstrained(), true, null);
        String printed = definitions.expression(literal(part, value), parent, target, false);
        String constant = Highlighter.tokens(printed).findFirst().orElseThrow();
        return constant.endsWith("'") ? constant : printed; // A string loses its cast.
    }

    private String literal(int part, Datum value) {
        SqlType type = key.columns().get(part).type();
        return SqlPrinter.quoteLiteral((String) Objects.requireNonNull(Casts.cast(
                Objects.requireNonNull(value.value(type)), type, SqlType.TEXT, ZoneOffset.UTC, TextStyle.DEFAULT)));
    }

    /** Returns the condition that the bounds of a table and of its ancestors imply, or null if there is none. */
    public static @Nullable String constraint(Catalog catalog, TableDef table, Definitions definitions) {
        List<String> conjuncts = new ArrayList<>();
        for (TableDef level = table, parent; (parent = catalog.parentOf(level)) != null; level = parent) {
            conjuncts.addAll(
                    0,
                    new PgPartitions(catalog, parent, definitions)
                            .conjuncts(Objects.requireNonNull(level.partitionBound())));
        }
        return conjuncts.isEmpty() ? null : join(conjuncts, " AND ");
    }

    /**
     * Returns a condition that is TRUE for the rows within the bound of a partition and FALSE for all others, or null if
     * plain comparisons of columns cannot express it.
     */
    public static @Nullable String exactConstraint(Catalog catalog, TableDef partition, boolean withAncestors) {
        List<String> conjuncts = new ArrayList<>();
        for (TableDef level = partition, parent; (parent = catalog.parentOf(level)) != null; level = parent) {
            PgPartitions bounds = new PgPartitions(catalog, parent, Definitions.STORED);
            if (bounds.strategy == Strategy.HASH || !bounds.key.parts().stream().allMatch(bounds::isPlain)) {
                return null;
            }
            conjuncts.addAll(bounds.conjuncts(Objects.requireNonNull(level.partitionBound())));
            if (!withAncestors) {
                break;
            }
        }
        return conjuncts.isEmpty() ? "TRUE" : join(conjuncts, " AND ");
    }

    /** Returns whether a key part is a column in its own order. IS NULL would test the fields of a composite value. */
    private boolean isPlain(IndexColumn part) {
        return parent.orderedColumn(part) >= 0
                && parent.columns().get(part.ordinal()).type().kind() != TypeKind.ROW;
    }

    private List<String> conjuncts(PartitionBound bound) {
        if (strategy == Strategy.HASH) {
            return List.of("satisfies_hash_partition"
                    + list(
                            Stream.concat(
                                    Stream.of(
                                            "'" + TypeOids.ofObject(parent.id()) + "'::oid",
                                            "" + bound.modulus(),
                                            "" + bound.remainder()),
                                    IntStream.range(0, key.parts().size())
                                            .mapToObj(i -> key.indexColumn(i, definitions, false))),
                            ", "));
        }
        List<List<Datum>> bounds = !bound.isDefault()
                ? List.of(bound.values())
                : catalog.partitions(parent).ids().stream()
                        .map(id -> Objects.requireNonNull(
                                        catalog.requireTable(id).partitionBound())
                                .values())
                        .filter(values -> !values.isEmpty())
                        .toList();
        if (bounds.isEmpty()) {
            return List.of();
        }
        List<String> conjuncts = strategy == Strategy.LIST
                ? inList(bounds.stream().flatMap(List::stream).toList())
                : inRanges(bounds);
        return bound.isDefault() ? List.of("(NOT " + join(conjuncts, " AND ") + ")") : conjuncts;
    }

    private List<String> inList(List<Datum> values) {
        List<String> literals = values.stream()
                .filter(value -> value.row() != null)
                .map(value -> literal(0, value))
                .toList();
        List<String> tests =
                new ArrayList<>(List.of(test(0, literals.size() < values.size() ? "IS NULL" : "IS NOT NULL")));
        if (!literals.isEmpty()) {
            tests.add(test(0, "IN " + list(literals.stream(), ", ")));
        }
        return literals.size() < values.size() ? List.of(join(tests, " OR ")) : tests;
    }

    private List<String> inRanges(List<List<Datum>> bounds) {
        int parts = key.parts().size();
        List<String> conjuncts = new ArrayList<>();
        IntStream.range(0, parts).forEach(i -> conjuncts.add(test(i, "IS NOT NULL")));
        List<List<String>> ranges = new ArrayList<>();
        for (List<Datum> values : bounds) {
            List<String> tests = new ArrayList<>();
            int first = 0;
            for (; first < parts - 1 && values.get(first).equals(values.get(parts + first)); first++) {
                tests.add(test(first, "= " + literal(first, values.get(first))));
            }
            addEnd(values.subList(0, parts), first, ">", tests);
            addEnd(values.subList(parts, 2 * parts), first, "<", tests);
            ranges.add(tests);
        }
        conjuncts.addAll(
                ranges.size() == 1
                        ? ranges.get(0)
                        : List.of(join(
                                ranges.stream()
                                        .map(tests -> join(tests, " AND "))
                                        .toList(),
                                " OR ")));
        return conjuncts;
    }

    /** Adds the comparison of the key with one end of a range, starting at a part. */
    private void addEnd(List<Datum> end, int first, String operator, List<String> tests) {
        List<String> alternatives = new ArrayList<>();
        List<String> equal = new ArrayList<>();
        for (int i = first; i < end.size() && end.get(i).infinity() == 0; i++) {
            int next = i + 1 < end.size() ? end.get(i + 1).infinity() : -1;
            boolean inclusive = operator.equals(">") ? next < 0 : next > 0;
            String value = literal(i, end.get(i));
            alternatives.add(join(
                    Stream.concat(equal.stream(), Stream.of(test(i, operator + (inclusive ? "= " : " ") + value)))
                            .toList(),
                    " AND "));
            equal.add(test(i, "= " + value));
        }
        if (!alternatives.isEmpty()) {
            tests.add(join(alternatives, " OR "));
        }
    }

    private String test(int part, String predicate) {
        IndexColumn column = key.parts().get(part);
        String operand = column.isExpression()
                ? "(" + column.expression() + ")"
                : Identifiers.quote(parent.columns().get(column.ordinal()).name());
        return definitions.expression(operand + " " + predicate, parent, CONDITION, false);
    }

    private static String join(List<String> operands, String operator) {
        return operands.size() == 1 ? operands.get(0) : list(operands.stream(), operator);
    }

    private static String list(Stream<String> items, String separator) {
        return items.collect(Collectors.joining(separator, "(", ")"));
    }
}
