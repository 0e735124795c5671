package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.statement.ColumnDefinition;
import org.tarndb.parser.ast.statement.ColumnDefinition.Nullability;
import org.tarndb.parser.ast.statement.ColumnTuning;
import org.tarndb.parser.ast.statement.SequenceOption;
import org.tarndb.parser.ast.statement.TableConstraint;
import org.tarndb.parser.ast.type.TypeName;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.SyntaxCache;
import org.tarndb.planner.analyzer.TypeNames;
import org.tarndb.planner.expr.DomainCheck;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ColumnDef.Generation;
import org.tarndb.storage.catalog.Dependency;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/** Converter from the column clauses of one table to validated definitions. It creates their sequences. */
final class ColumnDefinitions {
    private static final Map<String, SqlType> SERIAL_TYPES = Map.of(
            "smallserial",
            SqlType.SMALLINT,
            "serial2",
            SqlType.SMALLINT,
            "serial",
            SqlType.INTEGER,
            "serial4",
            SqlType.INTEGER,
            "bigserial",
            SqlType.BIGINT,
            "serial8",
            SqlType.BIGINT);

    private final DdlContext ddl;
    private final ObjectName table;
    /** The new sequences that have no owner yet, by column name. */
    private final Map<String, SequenceDef> sequences = new LinkedHashMap<>();
    /** The columns whose sequences are LOGGED or UNLOGGED regardless of the table. */
    private final Set<String> ownPersistence = new HashSet<>();

    ColumnDefinitions(DdlContext ddl, ObjectName table) {
        this.ddl = ddl;
        this.table = table;
    }

    /** Converts a column. A generated one needs {@link #withExpression} once all columns are known. */
    ColumnDef define(ColumnDefinition node, boolean constrained) {
        SqlType serial =
                node.type().array() ? null : SERIAL_TYPES.get(node.type().name().toString());
        List<?> defaults = Arrays.asList(serial, node.identity(), node.generatedAs(), node.defaultValue());
        if (defaults.size() - Collections.frequency(defaults, null) > 1) {
            throw errorAt(
                    node,
                    ErrorCode.SYNTAX_ERROR,
                    "multiple default values specified for column \"" + node.name() + "\"");
        }
        boolean required = serial != null || node.identity() != null;
        if (node.nullability() == Nullability.NULLABLE
                && (required || node.constraints().stream().anyMatch(TableConstraint.PrimaryKey.class::isInstance))) {
            throw errorAt(
                    node,
                    ErrorCode.SYNTAX_ERROR,
                    "conflicting NULL/NOT NULL declarations for column \"" + node.name() + "\"");
        }
        ColumnDef column = new ColumnDef(
                node.name().text(),
                Objects.requireNonNullElse(serial, SqlType.UNKNOWN),
                !required && !constrained && node.nullability() != Nullability.NOT_NULL,
                null);
        column = serial != null ? column : withType(column, node.type());
        for (ColumnTuning tuning : node.tuning()) {
            column = column.withTuning(ColumnTunings.apply(ddl, column, tuning));
        }
        if (serial != null) {
            return withSequence(column, List.of());
        }
        if (node.identity() != null) {
            return withIdentity(column, node.identity());
        }
        if (node.generatedAs() != null) {
            return column.withGeneration(node.stored() ? Generation.STORED : Generation.VIRTUAL)
                    .withDefault(new StoredSql(SqlPrinter.print(node.generatedAs())));
        }
        return node.defaultValue() == null ? column : withDefault(column, node.defaultValue());
    }

    /** Returns a column with another declared type. */
    ColumnDef withType(ColumnDef column, TypeName name) {
        ColumnDef declared = TypeNames.declare(name, ddl.names());
        ColumnDef typed = column.withType(ddl.catalog().collation().passTo(declared.type()))
                .withDomain(declared.domain())
                .withDimensions(name.dimensions());
        if (typed.type().kind() == TypeKind.VOID) {
            throw errorAt(name, ErrorCode.INVALID_TABLE_DEFINITION, "a column cannot have pseudo-type void");
        } else if (typed.type().isPseudoType()) {
            throw StatementErrors.unsupported("a column of type " + typed.type(), name);
        }
        SchemaObject owner = ddl.catalog().object(table);
        if (owner != null && typed.containsType(owner.id())) {
            throw errorAt(
                    name,
                    ErrorCode.INVALID_TABLE_DEFINITION,
                    "composite type " + table + " cannot be made a member of itself");
        }
        ddl.lockType(typed, table);
        if (owner != null && reads(typed.typeAddresses(), owner, new HashSet<>())) {
            throw StatementErrors.unsupported("using the row type of a view that depends on " + owner.describe(), name);
        }
        return typed;
    }

    /** Returns whether a view or type depends on an object, directly or not. A dump could not create it first. */
    private boolean reads(List<ObjectAddress> addresses, SchemaObject object, Set<Long> visited) {
        return !addresses.isEmpty()
                && addresses.stream()
                        .flatMap(address -> Stream.ofNullable(ddl.catalog().object(address.id())))
                        .filter(used -> visited.add(used.id()))
                        .anyMatch(used -> used.id() == object.id()
                                || reads(
                                        ddl.catalog().dependenciesOf(used).stream()
                                                .filter(edge -> edge.type() != Dependency.Type.AUTOMATIC
                                                        && (edge.dependent().kind() == ObjectKind.COLUMN
                                                                || !edge.dependent()
                                                                        .kind()
                                                                        .isPart()))
                                                .map(Dependency::referenced)
                                                .toList(),
                                        object,
                                        visited));
    }

    ColumnDef withIdentity(ColumnDef column, ColumnDefinition.Identity identity) {
        if (column.domain() != null) {
            throw errorAt(
                    identity,
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "identity column type must be smallint, integer, or bigint");
        }
        return withSequence(column, identity.options()).withGeneration(identity(identity.always()));
    }

    static Generation identity(boolean always) {
        return always ? Generation.IDENTITY_ALWAYS : Generation.IDENTITY_BY_DEFAULT;
    }

    private ColumnDef withSequence(ColumnDef column, List<SequenceOption> options) {
        SequenceDef sequence = new SequenceCommands(ddl, options).createFor(table, column);
        // The statement draws the values of existing rows before the table's owner receives the sequence.
        ddl.schema()
                .access()
                .setOwner(ObjectAddress.of(sequence), ddl.session().authorizer().userId());
        sequences.put(column.name(), sequence);
        if (options.stream().anyMatch(option -> option.kind() == SequenceOption.Kind.UNLOGGED)) {
            ownPersistence.add(column.name());
        }
        return column.withDefault(ObjectReferences.nextValue(sequence, ddl.newBindContext()));
    }

    /** Makes the columns the owners of the sequences that were created for them. */
    void assignSequences(TableDef owner) {
        if (sequences.isEmpty()) {
            return;
        }
        sequences.forEach((column, sequence) -> ddl.schema()
                .replaceObject(sequence.withOwner(ObjectAddress.column(ddl.current(owner), column))
                        .withUnlogged(ownPersistence.contains(column) ? sequence.unlogged() : owner.isUnlogged())));
        long user = ddl.catalog().ownerOf(owner);
        sequences
                .values()
                .forEach(sequence -> ddl.schema()
                        .access()
                        .initialize(ObjectAddress.of(sequence), sequence.name().schema(), user));
        sequences.clear();
    }

    ColumnDef withDefault(ColumnDef column, Expression value) {

        if (!SyntaxCache.columnNames(value).isEmpty()) {
            throw errorAt(value, ErrorCode.FEATURE_NOT_SUPPORTED, "cannot use column reference in DEFAULT expression");
        }
        BindContext context = ddl.newBindContext();
        Expr bound = new ExpressionBinder(context, new RowScope(), "DEFAULT expressions").bindAssigned(value, column);
        StoredSql sql = ddl.store(value, table, null, context);
        // PostgreSQL keeps a null default if it overrides that of a domain, or if it needs a conversion.
        SqlType type = column.type();
        boolean converted = (type.kind() != TypeKind.INTERVAL && TypeOids.modifier(type) >= 0)
                || (value instanceof Cast cast
                        && !Set.of("unknown", "record").contains(cast.type().builtinName())
                        && !Collation.of(type)
                                .applyTo(context.declare(cast.type()).type())
                                .equals(type));
        return column.withDefault(
                bound instanceof Literal literal
                                && literal.value() == null
                                && column.scalarDomain() == null
                                && !converted
                        ? null
                        : sql);
    }

    /** Binds an expression that is assigned to a column. Its column references are the ordinals of {@code row}. */
    Expr bind(Expression value, @Nullable TableDef row, ColumnDef target, String clause) {
        return new ExpressionBinder(ddl.newBindContext(), row == null ? new RowScope() : RowScope.of(row), clause)
                .bindAssigned(value, target);
    }

    /** Sets a generation expression, which must be immutable and must not use other generated columns. */
    ColumnDef withExpression(ColumnDef column, Expression value, TableDef row) {
        BindContext context = ddl.newBindContext();
        Expr bound = new ExpressionBinder(context, RowScope.of(row), "column generation expressions")
                .bindAssigned(value, column);
        StoredSql sql = ddl.store(value, table, row, context);
        if (ObjectReferences.hasWholeRow(sql, row, context.tree())) {
            throw errorAt(
                    value,
                    ErrorCode.INVALID_OBJECT_DEFINITION,
                    "cannot use whole-row variable in column generation expression");
        }
        sql.columns(row).stream().filter(ColumnDef::isGenerated).forEach(used -> {
            throw errorAt(
                    value,
                    ErrorCode.INVALID_OBJECT_DEFINITION,
                    "cannot use generated column \"" + used.name() + "\" in column generation expression");
        });
        if (Exprs.dependsOnSession(withoutDomainChecks(bound))) {
            throw errorAt(value, ErrorCode.INVALID_OBJECT_DEFINITION, "generation expression is not immutable");
        }
        StoredExpressions.rejectStyledCasts(ddl.newBindContext(), row, "generation expression", value);
        return column.withDefault(sql);
    }

    /** A domain's constraints do not affect the value, and they can change later. */
    private static Expr withoutDomainChecks(Expr expr) {
        return expr instanceof DomainCheck check
                ? withoutDomainChecks(check.operand())
                : Exprs.mapChildren(expr, ColumnDefinitions::withoutDomainChecks);
    }
}
