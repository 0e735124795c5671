package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.AlterSequence;
import org.tarndb.parser.ast.statement.CreateSequence;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.SequenceOption;
import org.tarndb.parser.ast.statement.SequenceOption.Kind;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.TypeNames;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.SequenceOptions;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.txn.lock.LockMode;

/** CREATE SEQUENCE and ALTER SEQUENCE, and the same operations on behalf of identity and serial columns. */
public final class SequenceCommands {
    private final DdlContext ddl;
    private final Map<Kind, SequenceOption> options = new EnumMap<>(Kind.class);

    SequenceCommands(DdlContext ddl, List<SequenceOption> options) {
        this.ddl = ddl;
        options.forEach(option -> this.options.put(option.kind(), option));
    }

    public static void create(DdlContext ddl, CreateSequence node) {
        ObjectName name = ddl.nameForCreate(node.name(), node.temporary());
        if (ddl.reserve(name, node.ifNotExists())) {
            ddl.own(new SequenceCommands(ddl, node.options())
                    .reject(Kind.SEQUENCE_NAME)
                    .create(name, SqlType.BIGINT));
        }
    }

    public static void alter(DdlContext ddl, AlterSequence node) {
        if (ddl.lock(node.name(), ObjectType.SEQUENCE, node.ifExists()) instanceof SequenceDef sequence) {
            new SequenceCommands(ddl, node.options())
                    .reject(Kind.SEQUENCE_NAME)
                    .alter(sequence, sequence.options().type());
        }
    }

    /** Throws SYNTAX_ERROR if one of the options is present. */
    SequenceCommands reject(Kind... kinds) {
        for (Kind kind : kinds) {
            SequenceOption option = options.get(kind);
            if (option != null) {
                throw errorAt(
                        option,
                        ErrorCode.SYNTAX_ERROR,
                        "sequence option " + kind.name().replace('_', ' ') + " is not allowed here");
            }
        }
        return this;
    }

    /** Creates the sequence of a column. The caller sets the owner once the column exists. */
    SequenceDef createFor(ObjectName table, ColumnDef column) {
        reject(Kind.AS, Kind.OWNED_BY);
        ddl.session().authorizer().requireOnSchema(table.schema(), Privilege.CREATE);
        QualifiedName explicit = name(Kind.SEQUENCE_NAME);
        String name = explicit != null
                ? explicit.last().text()
                : new ConstraintNames(table, ddl.catalog()).generate(List.of(column.name()), "seq");
        return create(new ObjectName(table.schema(), name), column.type());
    }

    private SequenceDef create(ObjectName name, SqlType defaultType) {
        SequenceOptions resolved = resolve(null, defaultType);
        long first = requireInRange("RESTART", value(Kind.RESTART, null, resolved.start()), resolved);
        ObjectAddress owner = owner(name);
        return ddl.schema()
                .createObject(id -> new SequenceDef(id, name, resolved, owner, id, first, isUnlogged(false)));
    }

    private boolean isUnlogged(boolean otherwise) {
        SequenceOption option = options.get(Kind.UNLOGGED);
        return option == null ? otherwise : !option.negated();
    }

    void alter(SequenceDef sequence, SqlType defaultType) {
        ddl.schema().lock(sequence);
        if (options.containsKey(Kind.UNLOGGED) && sequence.name().isTemporary()) {
            throw new TarnException(
                    ErrorCode.INVALID_TABLE_DEFINITION, "cannot change the logged status of a temporary sequence");
        }
        SequenceOptions resolved = resolve(sequence.options(), defaultType);
        SequenceDef changed = sequence.withOptions(resolved).withUnlogged(isUnlogged(sequence.unlogged()));
        if (options.containsKey(Kind.OWNED_BY)) {
            changed = changed.withOwner(owner(sequence.name()));
            if (sequence.isIdentityIn(ddl.catalog())) {
                throw new TarnException(
                        ErrorCode.FEATURE_NOT_SUPPORTED, "cannot change ownership of identity sequence");
            }
        }
        if (options.containsKey(Kind.RESTART)) {
            ddl.schema()
                    .restartSequence(
                            changed, requireInRange("RESTART", value(Kind.RESTART, null, resolved.start()), resolved));
        } else {
            SequencePosition position = ddl.session().database().sequences().position(sequence);
            requireInRange("RESTART", position.value(), resolved);
            if (resolved.equals(sequence.options())) {
                ddl.schema().replaceObject(changed);
            } else {
                ddl.schema().continueSequence(changed, position);
            }
        }
    }

    /** Combines the options with the previous ones, if any, and with the defaults. */
    private SequenceOptions resolve(@Nullable SequenceOptions old, SqlType defaultType) {
        SequenceOption as = options.get(Kind.AS);
        SqlType type = as == null ? defaultType : TypeNames.toSqlType(Objects.requireNonNull(as.type()));
        require(type.kind().isInteger(), "sequence or identity column type must be smallint, integer, or bigint");
        long lowest = Numbers.min(type.kind());
        long highest = Numbers.max(type.kind());
        long increment = value(Kind.INCREMENT, old == null ? null : old.increment(), 1);
        // A bound that was the limit of the old type becomes the limit of the new one.
        Long oldMin = old == null ? null : old.min() == Numbers.min(old.type().kind()) ? lowest : old.min();
        Long oldMax = old == null ? null : old.max() == Numbers.max(old.type().kind()) ? highest : old.max();
        long min = value(Kind.MINVALUE, oldMin, increment > 0 ? 1 : lowest);
        long max = value(Kind.MAXVALUE, oldMax, increment > 0 ? highest : -1);
        long start = value(Kind.START, old == null ? null : old.start(), increment > 0 ? min : max);
        long cache = value(Kind.CACHE, old == null ? null : old.cache(), 1);
        require(increment != 0, "INCREMENT must not be zero");
        require(min >= lowest && max <= highest, "MINVALUE or MAXVALUE is out of range for sequence data type " + type);
        require(min < max, "MINVALUE (" + min + ") must be less than MAXVALUE (" + max + ")");
        require(cache > 0, "CACHE (" + cache + ") must be greater than zero");
        SequenceOption cycle = options.get(Kind.CYCLE);
        SequenceOptions resolved = new SequenceOptions(
                type, start, increment, min, max, cache, cycle == null ? old != null && old.cycle() : !cycle.negated());
        requireInRange("START", start, resolved);
        return resolved;
    }

    private long value(Kind kind, @Nullable Long previous, long defaultValue) {
        SequenceOption option = options.get(kind);
        return Objects.requireNonNullElse(option == null ? previous : option.value(), defaultValue);
    }

    private @Nullable QualifiedName name(Kind kind) {
        SequenceOption option = options.get(kind);
        return option == null ? null : option.name();
    }

    private @Nullable ObjectAddress owner(ObjectName sequence) {
        QualifiedName column = name(Kind.OWNED_BY);
        if (column == null || column.toString().equals("none")) {
            return null;
        }
        QualifiedName tableName = column.qualifier();
        if (tableName == null) {
            throw errorAt(column, ErrorCode.SYNTAX_ERROR, "invalid OWNED BY option")
                    .withHint("Specify OWNED BY table.column or OWNED BY NONE.");
        }
        TableDef table = ddl.names().requireTable(tableName);
        ddl.session().authorizer().requireOwner(table);
        SchemaObject existing = ddl.catalog().object(sequence);
        Authorizer user = ddl.session().authorizer();
        if ((existing == null ? user : user.asOwnerOf(existing)).userId()
                != user.asOwnerOf(table).userId()) {
            throw errorAt(
                    column, ErrorCode.OBJECT_NOT_IN_STATE, "sequence must have same owner as table it is linked to");
        }
        if (!table.name().schema().equals(sequence.schema())) {
            throw errorAt(
                    column, ErrorCode.OBJECT_NOT_IN_STATE, "sequence must be in same schema as table it is linked to");
        }
        ddl.schema().lock(table, LockMode.ACCESS_SHARE);
        if (table.columns()
                .get(NameResolver.requireColumn(table, column.last()))
                .isIdentity()) {
            throw StatementErrors.unsupported("a second sequence for an identity column", column);
        }
        return ObjectAddress.column(table, column.last().text());
    }

    private static long requireInRange(String option, long value, SequenceOptions bounds) {
        require(
                value >= bounds.min() && value <= bounds.max(),
                option + " value (" + value + ") must be between MINVALUE (" + bounds.min() + ") and MAXVALUE ("
                        + bounds.max() + ")");
        return value;
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, message);
        }
    }
}
