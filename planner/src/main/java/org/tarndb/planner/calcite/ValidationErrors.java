package org.tarndb.planner.calcite;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.calcite.runtime.CalciteContextException;
import org.apache.calcite.runtime.CalciteException;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.planner.analyzer.SpellingHints;
import org.tarndb.planner.calcite.operator.Operators;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The translation of Calcite validation errors to Tarn errors with a SQLSTATE, a position and a spelling hint. Calcite
 * has no error codes, so its errors are recognized by their message text.
 */
final class ValidationErrors {
    private final Catalog catalog;
    private final String schema;
    private final SqlNode query;

    ValidationErrors(Catalog catalog, String schema, SqlNode query) {
        this.catalog = catalog;
        this.schema = schema;
        this.query = query;
    }

    /** A mapping from a Calcite message to an error. {@code $n} in the new message is replaced by capture group n. */
    private record Rule(ErrorCode code, Pattern pattern, String message) {
        Rule(ErrorCode code, String pattern, String message) {
            this(code, Pattern.compile(pattern, Pattern.DOTALL), message);
        }
    }

    private static final List<Rule> RULES = List.of(
            new Rule(
                    ErrorCode.AMBIGUOUS_COLUMN, "Column '(.*)' is ambiguous.*", "column reference \"$1\" is ambiguous"),
            new Rule(
                    ErrorCode.GROUPING_ERROR,
                    "Expression '(.*)' is not being grouped.*",
                    "column \"$1\" must appear in the GROUP BY clause or be used in an aggregate function"),
            new Rule(
                    ErrorCode.GROUPING_ERROR,
                    "Expression '(.*)' is not in the select clause.*",
                    "for SELECT DISTINCT, ORDER BY expression \"$1\" must appear in select list"),
            new Rule(
                    ErrorCode.GROUPING_ERROR,
                    "Aggregate expression is illegal in (.*) clause.*",
                    "aggregate functions are not allowed in $1"),
            new Rule(
                    ErrorCode.GROUPING_ERROR,
                    "Aggregate expressions cannot be nested.*",
                    "aggregate function calls cannot be nested"),
            new Rule(
                    ErrorCode.GROUPING_ERROR,
                    "Windowed aggregate expression is illegal in (.*) clause.*",
                    "window functions are not allowed in $1"),
            new Rule(
                    ErrorCode.SYNTAX_ERROR,
                    "Cannot apply '\\$SCALAR_QUERY' to.*",
                    "subquery must return only one column"),
            new Rule(
                    ErrorCode.DATATYPE_MISMATCH,
                    "Cannot apply '(.*?)' to arguments of type '<([^<>]*)> \\1 <([^<>]*)>'\\..*",
                    "operator $1 is not defined for $2 and $3"),
            new Rule(
                    ErrorCode.DATATYPE_MISMATCH,
                    "Cannot apply '(.*?)' to arguments of type '(.*?)'\\..*",
                    "invalid argument types for $1: $2"),
            new Rule(
                    ErrorCode.DATATYPE_MISMATCH,
                    "(WHERE|HAVING|ON|FILTER|QUALIFY|JOIN) clause must be a condition.*",
                    "argument of $1 must be type BOOLEAN"),
            new Rule(ErrorCode.DATATYPE_MISMATCH, "Expected a boolean type.*", "condition must be type BOOLEAN"),
            new Rule(
                    ErrorCode.DATATYPE_MISMATCH,
                    "Type mismatch in column (\\d+) of (.*)",
                    "$2 types cannot be matched in column $1"),
            new Rule(
                    ErrorCode.DATATYPE_MISMATCH,
                    "Values passed to (.*) operator must have compatible types.*",
                    "$1 types cannot be matched"),
            new Rule(
                    ErrorCode.DATATYPE_MISMATCH,
                    "Illegal mixing of types in CASE or COALESCE statement.*",
                    "CASE types cannot be matched"),
            new Rule(
                    ErrorCode.DATATYPE_MISMATCH,
                    "Cast function cannot convert value of type (.*) to type (.*)",
                    "cannot cast type $1 to $2"),
            new Rule(
                    ErrorCode.SYNTAX_ERROR,
                    "Column count mismatch in (.*)",
                    "each $1 query must have the same number of columns"),
            new Rule(
                    ErrorCode.SYNTAX_ERROR,
                    "Unequal number of entries in ROW expressions.*",
                    "unequal number of entries in row expressions"),
            new Rule(
                    ErrorCode.SYNTAX_ERROR,
                    "Ordinal out of range.*|ORDER BY ordinal.*",
                    "ORDER BY or GROUP BY position is not in select list"),
            new Rule(
                    ErrorCode.SYNTAX_ERROR,
                    "Invalid number of arguments to function '(.*?)'\\..*",
                    "wrong number of arguments for function $1"),
            new Rule(
                    ErrorCode.INVALID_NAME,
                    "Duplicate relation name '(.*)' in FROM clause.*",
                    "table name \"$1\" specified more than once"),
            new Rule(
                    ErrorCode.DUPLICATE_COLUMN,
                    "Duplicate name '(.*)' in column (alias|list).*",
                    "column name \"$1\" specified more than once"),
            new Rule(
                    ErrorCode.INVALID_DEFINITION,
                    "List of column aliases must have same degree as table.*",
                    "number of column aliases does not match number of columns"),
            new Rule(ErrorCode.UNDEFINED_OBJECT, "Window '(.*)' not found.*", "window \"$1\" does not exist"),
            new Rule(
                    ErrorCode.SYNTAX_ERROR,
                    "Subquery has (\\d+) columns.*|Illegal.*sub-query.*|.*scalar.*query.*",
                    "subquery must return only one column"));

    private static final Pattern OBJECT =
            Pattern.compile("(?:Object|Table) '(.*?)' not found(?: within '(.*?)')?.*", Pattern.DOTALL);
    private static final Pattern COLUMN =
            Pattern.compile("(?:Column|Unknown identifier) '(.*?)'(?: not found.*)?", Pattern.DOTALL);
    private static final Pattern FUNCTION =
            Pattern.compile("No match found for function signature (.*?)\\((.*)\\)", Pattern.DOTALL);

    /** Creates an error at the position of a syntax node. */
    static TarnException error(ErrorCode code, String message, Node node) {
        return withPosition(new TarnException(code, message), node);
    }

    static TarnException withPosition(TarnException error, Node node) {
        return error.withPosition(node.position().line(), node.position().column());
    }

    TarnException translate(CalciteException error) {
        if (!(error instanceof CalciteContextException located)) {
            return translate(error, error);
        }
        TarnException translated = translate(error, Objects.requireNonNullElse(located.getCause(), error));
        return located.getPosLine() > 0
                ? translated.withPosition(located.getPosLine(), located.getPosColumn())
                : translated;
    }

    private TarnException translate(CalciteException error, Throwable cause) {
        String text = String.valueOf(cause.getMessage());
        Matcher object = OBJECT.matcher(text);
        if (object.matches()) {
            return undefinedObject(object.group(1));
        }
        for (Rule rule : RULES) {
            Matcher matcher = rule.pattern.matcher(text);
            if (matcher.matches()) {
                return new TarnException(rule.code, substituteGroups(rule.message, matcher), error);
            }
        }
        Matcher column = COLUMN.matcher(text);
        if (column.matches()) {
            String name = lastPart(column.group(1));
            return new TarnException(
                            ErrorCode.UNDEFINED_COLUMN,
                            "column \"" + cleanUp(column.group(1)) + "\" does not exist",
                            error)
                    .withHint(SpellingHints.suggest(name, columnNames()));
        }
        Matcher function = FUNCTION.matcher(text);
        if (function.matches()) {
            return new TarnException(
                            ErrorCode.UNDEFINED_FUNCTION,
                            "function " + function.group(1) + "("
                                    + cleanUp(function.group(2)).replaceAll("[<>]", "") + ") does not exist",
                            error)
                    .withHint(SpellingHints.suggest(function.group(1), Operators.functionNames()));
        }
        return new TarnException(ErrorCode.INVALID_QUERY, "invalid query: " + cleanUp(text), error);
    }

    private static String substituteGroups(String message, Matcher matcher) {
        String result = message;
        for (int i = 1; i <= matcher.groupCount(); i++) {
            result = result.replace("$" + i, cleanUp(String.valueOf(matcher.group(i))));
        }
        return result;
    }

    private static String lastPart(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /** Removes Calcite's quoting and internal markers from a message fragment. */
    private static String cleanUp(String text) {
        return text.replace("\u0000", "")
                .replace("`", "")
                .replace("\n", " ")
                .replace("IN (LIST)", "IN")
                .replace(" NOT NULL", "")
                .trim();
    }

    /** Creates the error for an unresolved name, which may be a column qualifier, a schema or a table. */
    private TarnException undefinedObject(String name) {
        if (isQualifier(name) || fromNames().stream().noneMatch(from -> from.contains(lastPart(name)))) {
            return new TarnException(ErrorCode.UNDEFINED_TABLE, "missing FROM-clause entry for table \"" + name + "\"")
                    .withHint(SpellingHints.suggest(name, tableNames()));
        }
        return isSchema(name) ? undefinedSchema(name, catalog) : undefinedTable(lastPart(name), catalog, schema);
    }

    static TarnException undefinedSchema(String name, Catalog catalog) {
        return new TarnException(ErrorCode.UNDEFINED_SCHEMA, "schema \"" + name + "\" does not exist")
                .withHint(SpellingHints.suggest(name, catalog.schemas()));
    }

    static TarnException undefinedTable(String name, Catalog catalog, String schema) {
        return new TarnException(ErrorCode.UNDEFINED_TABLE, "table \"" + name + "\" does not exist")
                .withHint(ObjectNames.suggestTable(name, schema, catalog));
    }

    private boolean isQualifier(String name) {
        return identifiers().stream().anyMatch(id -> id.size() > 1 && id.get(0).equals(name))
                && fromNames().stream().noneMatch(id -> id.contains(name));
    }

    private boolean isSchema(String name) {
        return fromNames().stream().anyMatch(id -> id.size() > 1 && id.get(0).equals(name));
    }

    private List<List<String>> identifiers() {
        List<List<String>> identifiers = new ArrayList<>();
        query.accept(new SqlBasicVisitor<Void>() {
            @Override
            public Void visit(SqlIdentifier id) {
                identifiers.add(id.names);
                return super.visit(id);
            }
        });
        return identifiers;
    }

    /** Returns the table names and aliases in all FROM clauses. */
    private List<List<String>> fromNames() {
        return FromNames.of(query);
    }

    private Set<String> tableNames() {
        Set<String> names = new TreeSet<>();
        fromNames().forEach(name -> names.add(name.get(name.size() - 1)));
        return names;
    }

    /** Returns the column names of all tables that the statement reads. */
    private Set<String> columnNames() {
        Set<String> names = new TreeSet<>();
        Set<String> tables = tableNames();
        for (TableDef table : catalog.tables()) {
            if (tables.contains(table.name().name())) {
                table.columns().stream().map(ColumnDef::name).forEach(names::add);
            }
        }
        return names;
    }

    /** A visitor that collects the table names and aliases in all FROM clauses of a statement. */
    private static final class FromNames extends SqlBasicVisitor<Void> {
        private final List<List<String>> names = new ArrayList<>();

        private FromNames() {}

        static List<List<String>> of(SqlNode query) {
            FromNames visitor = new FromNames();
            query.accept(visitor);
            return visitor.names;
        }

        @Override
        public @Nullable Void visit(SqlCall call) {
            if (call instanceof SqlSelect select && select.getFrom() != null) {
                from(select.getFrom());
            }
            return super.visit(call);
        }

        private void from(SqlNode node) {
            if (node instanceof SqlIdentifier id) {
                names.add(id.names);
            } else if (node instanceof SqlJoin join) {
                from(join.getLeft());
                from(join.getRight());
            } else if (node.getKind() == SqlKind.AS) {
                from(((SqlCall) node).operand(0));
                from(((SqlCall) node).operand(1));
            }
        }
    }
}
