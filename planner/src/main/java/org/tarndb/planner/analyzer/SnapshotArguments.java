package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.math.BigDecimal;
import java.time.ZoneOffset;
import java.util.List;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.parser.ast.query.TableFunction;
import org.tarndb.planner.exec.SnapshotSource;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.txn.snapshot.SnapshotLocation;
import org.tarndb.txn.snapshot.VersionSelector;

/**
 * The argument parser for the table function {@code snapshot('uri' [, version | timestamp | 'tag'])}. The arguments
 * must be literals because the table's columns are needed during planning.
 */
public final class SnapshotArguments {
    private static final String NAME = "snapshot";

    private SnapshotArguments() {}

    public static boolean isSnapshot(TableFunction function) {
        return function.rowsFrom().isEmpty()
                && function.name().isSimple()
                && function.name().last().text().equals(NAME);
    }

    /**
     * Returns the location and version that a call specifies.
     *
     * @throws TarnException FEATURE_NOT_SUPPORTED for a parameter; INVALID_PARAMETER_VALUE for other invalid arguments
     */
    public static SnapshotSource source(TableFunction function) {
        if (function.withOrdinality()) {
            throw StatementErrors.unsupported("WITH ORDINALITY on snapshot(...)", function);
        }
        List<Expression> arguments = function.arguments();
        if (arguments.isEmpty() || arguments.size() > 2) {
            throw errorAt(
                            function,
                            ErrorCode.INVALID_PARAMETER_VALUE,
                            "snapshot(...) takes 1 or 2 arguments, not " + arguments.size())
                    .withHint("Specify a location and an optional version.");
        }
        requireLiteral(arguments.get(0));
        if (!(arguments.get(0) instanceof Literal.StringLiteral uri)) {
            throw invalid("location of snapshot(...) must be a string literal", arguments.get(0));
        }
        SnapshotLocation location = SnapshotLocationParser.of(uri.value(), List.of());
        return arguments.size() == 1
                ? SnapshotSource.of(location, new VersionSelector.Latest())
                : version(location, arguments.get(1));
    }

    private static void requireLiteral(Expression argument) {
        if (argument instanceof Parameter) {
            throw StatementErrors.unsupported("a parameter in snapshot(...)", argument)
                    .withDetail("The table must be known when the statement is planned.");
        }
    }

    private static SnapshotSource version(SnapshotLocation location, Expression version) {
        requireLiteral(version);
        if (version instanceof Literal.StringLiteral tag) {
            return SnapshotSource.of(location, new VersionSelector.Tag(tag.value()));
        }
        if (version instanceof Literal.ExactNumber number) {
            return SnapshotSource.of(location, new VersionSelector.Number(number(number)));
        }
        if (version instanceof Cast time) {
            return timestamp(location, time);
        }
        throw invalid("version of snapshot(...) must be a number, a timestamp or a tag name", version);
    }

    private static long number(Literal.ExactNumber number) {
        long version = number.value().longValue();
        if (version <= 0 || number.value().compareTo(BigDecimal.valueOf(version)) != 0) {
            throw invalid("invalid snapshot version " + number.value().toPlainString(), number)
                    .withHint("Versions are numbered from 1.");
        }
        return version;
    }

    private static SnapshotSource timestamp(SnapshotLocation location, Cast literal) {
        SqlType type = TypeNames.toSqlType(literal.type());
        if (literal.operand() instanceof Literal.StringLiteral text
                && (type.kind() == TypeKind.TIMESTAMP || type.kind() == TypeKind.TIMESTAMP_WITH_TIME_ZONE)) {
            long micros = (Long) type.parse(text.value(), ZoneOffset.UTC);
            boolean hasOffset = type.dependsOnZone()
                    && type.parse(text.value(), ZoneOffset.ofHours(1)).equals(micros);
            return hasOffset
                    ? SnapshotSource.of(location, new VersionSelector.At(DateTimes.toInstant(micros)))
                    : SnapshotSource.at(location, DateTimes.toLocalDateTime(micros));
        }
        throw invalid("time of snapshot(...) must be a TIMESTAMP literal", literal);
    }

    private static TarnException invalid(String message, Expression argument) {
        return errorAt(argument, ErrorCode.INVALID_PARAMETER_VALUE, message);
    }
}
