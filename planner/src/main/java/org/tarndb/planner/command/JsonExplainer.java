package org.tarndb.planner.command;

import static java.util.Map.entry;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.Explainer;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.join.Correlate;
import org.tarndb.planner.exec.join.GroupJoin;
import org.tarndb.planner.exec.join.HashJoin;
import org.tarndb.planner.exec.join.JoinKind;
import org.tarndb.planner.exec.join.NestedLoopJoin;
import org.tarndb.planner.exec.scan.AdaptiveScan;
import org.tarndb.planner.exec.scan.CountRows;
import org.tarndb.planner.exec.scan.InvertedScan;
import org.tarndb.planner.exec.scan.KeyLookup;
import org.tarndb.planner.exec.scan.NearestScan;
import org.tarndb.planner.exec.scan.TableScan;
import org.tarndb.planner.exec.sort.Sort;
import org.tarndb.planner.exec.sort.SortKey;
import org.tarndb.planner.exec.sort.TopN;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.JsonText;

/** The formatter for {@code EXPLAIN (FORMAT JSON)}, which uses PostgreSQL's layout, keys and node types. */
record JsonExplainer(Explainer options) {
    /** PostgreSQL's counterparts of the operators. The others keep their own names. */
    private static final Map<String, String> NODE_TYPES = Map.ofEntries(
            entry("TableScan", "Seq Scan"),
            entry("IndexScan", "Index Scan"),
            entry("KeyLookup", "Index Scan"),
            entry("IndexOnlyScan", "Index Only Scan"),
            entry("InvertedScan", "Bitmap Heap Scan"),
            entry("NearestScan", "Index Scan"),
            entry("CursorLookup", "Tid Scan"),
            entry("FunctionScan", "Function Scan"),
            entry("Values", "Values Scan"),
            entry("CteScan", "CTE Scan"),
            entry("WorkTableScan", "WorkTable Scan"),
            entry("TransitionTableScan", "Named Tuplestore Scan"),
            entry("HashJoin", "Hash Join"),
            entry("NestedLoopJoin", "Nested Loop"),
            entry("Correlate", "Nested Loop"),
            entry("Project", "Result"),
            entry("Filter", "Result"),
            entry("OneTimeFilter", "Result"),
            entry("CountRows", "Aggregate"),
            entry("TopN", "Sort"),
            entry("Window", "WindowAgg"),
            entry("Distinct", "Unique"),
            entry("DistinctOn", "Unique"),
            entry("UnionAll", "Append"),
            entry("SortedMerge", "Merge Append"),
            entry("RecursiveUnion", "Recursive Union"),
            entry("UNION", "Unique"),
            entry("INTERSECT", "SetOp"),
            entry("EXCEPT", "SetOp"));

    String format(Explainer.Node root, Map<String, Object> summary) {
        Map<String, Object> document = new LinkedHashMap<>(Map.of("Plan", properties(root)));
        document.putAll(summary);
        return print(List.of(document), "\n");
    }

    private Map<String, Object> properties(Explainer.Node node) {
        String operator = node.line().split(" ", 2)[0];
        Map<String, Object> values = new LinkedHashMap<>();
        boolean modifies = Set.of("Insert", "Update", "Delete", "Merge").contains(operator);
        Plan plan = node.plan();
        values.put(
                "Node Type",
                modifies ? "ModifyTable" : NODE_TYPES.getOrDefault(operator, plan == null ? "Utility" : operator));
        if (modifies) {
            values.put("Operation", operator);
        }
        values.put("Description", node.line());
        if (plan != null) {
            addDetails(plan, node.names(), values);
            if (plan instanceof Plan.Scan scan) {
                values.put(
                        "Alias",
                        Objects.requireNonNullElse(
                                node.names().alias(), Objects.requireNonNullElse(scan.alias(), scan.relationName())));
            }
            if (options.estimates()) {
                values.put("Plan Rows", Math.round(plan.estimatedRows()));
            }
            if (options.profile() != null) {
                values.putAll(options.profile().properties(plan, options.timing()));
            }
        }
        if (!node.inputs().isEmpty()) {
            values.put("Plans", node.inputs().stream().map(this::properties).toList());
        }
        return values;
    }

    private static void addDetails(Plan plan, ColumnNames names, Map<String, Object> values) {
        if (plan instanceof AdaptiveScan adaptive) {
            addDetails(adaptive.scan(), names, values);
        } else if (plan instanceof GroupJoin group) {
            addDetails(group.join(), group.joinNames(names), values);
        } else if (plan instanceof TableScan scan) {
            values.put("Relation Name", scan.table().name().name());
            if (scan.index() != null) {
                values.put("Index Name", scan.index().name());
            }
            if (!scan.bounds().isAll()) {
                if (scan.index() == null) {
                    addPrimaryKey(scan.table(), values);
                }
                values.put("Index Cond", scan.bounds().describe(names));
            }
            if (scan.filter() != null) {
                values.put("Filter", names.of(scan.filter()));
            }
        } else if (plan instanceof KeyLookup lookup) {
            values.put("Relation Name", lookup.table().name().name());
            addPrimaryKey(lookup.table(), values);
            values.put("Index Cond", names.of(lookup.key()).toString());
        } else if (plan instanceof InvertedScan scan) {
            values.put("Relation Name", scan.table().name().name());
            values.put("Recheck Cond", scan.condition().describe(names));
        } else if (plan instanceof NearestScan scan) {
            values.put("Relation Name", scan.table().name().name());
            values.put("Index Name", scan.index().name());
        } else if (plan instanceof CountRows count) {
            values.put("Relation Name", count.table().name().name());
        } else if (plan instanceof HashJoin join) {
            addJoinType(join.kind(), values);
            values.put("Hash Cond", join.describeKeys(names));
        } else if (plan instanceof NestedLoopJoin join) {
            addJoinType(join.kind(), values);
        } else if (plan instanceof Correlate join) {
            addJoinType(join.kind(), values);
        } else if (plan instanceof Sort sort) {
            values.put("Sort Key", SortKey.describe(sort.keys(), names));
        } else if (plan instanceof TopN sort) {
            values.put("Sort Key", SortKey.describe(sort.keys(), names));
        }
    }

    private static void addPrimaryKey(TableDef table, Map<String, Object> values) {
        if (table.hasPrimaryKey()) {
            values.put("Node Type", "Index Scan");
            values.put("Index Name", table.primaryKeyName());
        }
    }

    private static void addJoinType(JoinKind kind, Map<String, Object> values) {
        String name = (kind == JoinKind.NULL_AWARE_ANTI ? JoinKind.ANTI : kind).name();
        values.put("Join Type", name.charAt(0) + name.substring(1).toLowerCase(Locale.ROOT));
    }

    /** @param newline a line break and the indentation of the value */
    private static String print(Object value, String newline) {
        String inner = newline + "  ";
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(member -> print(member.getKey(), inner) + ": " + print(member.getValue(), inner))
                    .collect(Collectors.joining("," + inner, "{" + inner, newline + "}"));
        } else if (value instanceof List<?> list) {
            return list.stream()
                    .map(element -> print(element, inner))
                    .collect(Collectors.joining("," + inner, "[" + inner, newline + "]"));
        }
        return value instanceof Number ? value.toString() : JsonText.quote(value.toString());
    }
}
