package org.tarndb.planner.catalog;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SystemDomains;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/**
 * The values of type {@code pg_node_tree}. Their form is {@code {owner type,...} text, ...}: the OID of the object
 * whose columns the expressions read, the OID and modifier of the type that each is assigned to, and their stored text.
 * The word {@code bound} or {@code policy} replaces the types for the owner's partition bound or a policy's query.
 */
public final class PgExpressions {
    private static final Pattern TREE = Pattern.compile("(?s)\\{(\\d+) ([-\\d,:]+|bound|policy)} (.*)");

    private PgExpressions() {}

    /** Returns the tree of a partition's bound, or null if a table has none. */
    public static @Nullable String bound(TableDef table) {
        return table.partitionBound() == null ? null : tree(table, List.of(""), List.of("bound"));
    }

    public static @Nullable String policy(TableDef table, String query) {
        return tree(table, List.of(query), List.of("policy"));
    }

    /** Returns the tree of a list of expressions, or null if it is empty. */
    public static @Nullable String tree(@Nullable SchemaObject owner, List<String> texts) {
        return tree(owner, texts, Collections.nCopies(texts.size(), "0:-1"));
    }

    /** Returns the tree of the defaults that some columns have, or null if none has one. */
    public static @Nullable String defaults(@Nullable SchemaObject owner, List<ColumnDef> columns) {
        List<ColumnDef> defined =
                columns.stream().filter(column -> column.defaultSql() != null).toList();
        return tree(
                owner,
                defined.stream().map(ColumnDef::defaultSql).toList(),
                defined.stream()
                        .map(column -> column.typeOid() + ":" + TypeOids.modifier(column.type()))
                        .toList());
    }

    private static @Nullable String tree(@Nullable SchemaObject owner, List<String> texts, List<String> types) {
        return texts.isEmpty()
                ? null
                : "{" + (owner == null ? 0 : TypeOids.ofObject(owner.id())) + " "
                        + String.join(",", types) + "} "
                        + String.join(", ", texts);
    }

    /** Implements {@code pg_get_expr}. Returns null if the owner has been dropped. */
    public static @Nullable String print(String tree, PgObjects objects, Definitions definitions, boolean pretty) {
        Matcher parts = TREE.matcher(tree);
        if (!parts.matches()) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "input is not an expression");
        }
        long oid = Long.parseLong(parts.group(1));
        SchemaObject owner = PgObjects.isDerivedFromId(oid)
                ? objects.catalog().object(TypeOids.objectIdOf(oid))
                : SystemDomains.withOid(oid);
        if (owner == null && oid != 0) {
            return null;
        }
        if (parts.group(2).equals("policy")) {
            return definitions.policy(parts.group(3), Objects.requireNonNull(owner), pretty);
        }
        if (parts.group(2).equals("bound")) {
            TableDef parent = objects.catalog().parentOf(owner);
            return parent == null
                    ? null
                    : new PgPartitions(objects.catalog(), parent, definitions)
                            .bound((TableDef) Objects.requireNonNull(owner));
        }
        String[] types = parts.group(2).split(",", -1);
        List<String> texts = types.length == 1
                ? List.of(parts.group(3))
                : ((RowConstructor) new SqlParser().parseExpression("ROW(" + parts.group(3) + ")"))
                        .values().stream().map(SqlPrinter::print).toList();
        StringJoiner printed = new StringJoiner(", ");
        for (int i = 0; i < types.length; i++) {
            String[] numbers = types[i].split(":", 2);
            PgType type = objects.type(Long.parseLong(numbers[0]));
            ColumnDef target = type == null || type.type().kind() == TypeKind.UNKNOWN
                    ? null
                    : new ColumnDef("", TypeOids.withModifier(type.type(), Integer.parseInt(numbers[1])), true, null);
            if (target != null
                    && type != null
                    && type.definition() instanceof DomainDef domain
                    && target.type().kind() == TypeKind.ARRAY) {
                target = target.withDomain(new DomainDef.Use(domain, type.oid() != TypeOids.ofObject(domain.id())));
            }
            printed.add(definitions.expression(texts.get(i), owner, target, pretty));
        }
        return printed.toString();
    }
}
