package org.tarndb.planner.command.plpgsql;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.plpgsql.PlStatement;
import org.tarndb.parser.ast.plpgsql.Sql;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.SessionLiterals;
import org.tarndb.planner.function.KeptLiterals;
import org.tarndb.planner.function.Variables;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;

/** The names that are visible at one place of a routine while it is compiled. Not thread-safe. */
final class BlockScope {
    private final Unit unit;
    private final @Nullable BlockScope parent;
    private final @Nullable String label;
    private final Map<String, Variable> variables = new HashMap<>();

    /** The destination of EXIT. */
    final Step.Jump exit = new Step.Jump();

    /** The destination of CONTINUE, or null if this is not a loop. */
    final Step.@Nullable Jump next;

    /**
     * The state that all scopes of a routine share.
     *
     * @param namedTypes the declarations that name a schema object
     * @param slots the initial type of each variable
     * @param literals the literals of each fragment, in the order of compilation
     */
    record Unit(
            NameResolver names,
            List<NamedType> namedTypes,
            Collation collation,
            Variables.Conflict conflict,
            boolean readOnly,
            boolean printsParameters,
            List<SqlType> slots,
            Iterator<KeptLiterals> literals) {}

    BlockScope(Unit unit, String label) {
        this(unit, null, label, false);
    }

    private BlockScope(Unit unit, @Nullable BlockScope parent, @Nullable String label, boolean isLoop) {
        this.unit = unit;
        this.parent = parent;
        this.label = label;
        this.next = isLoop ? new Step.Jump() : null;
    }

    BlockScope nested(@Nullable String name, boolean isLoop) {
        return new BlockScope(unit, this, name, isLoop);
    }

    Unit unit() {
        return unit;
    }

    Converter converter(SqlType type) {
        return converter(new ColumnDef("", type, true, null));
    }

    Converter converter(ColumnDef declaration) {
        return new Converter(declaration, unit.names);
    }

    /** Declares a variable, or a record if the type is null. */
    Variable declare(String name, @Nullable ColumnDef type, boolean constant, Variable.@Nullable BoundCursor cursor) {
        Variable variable = new Variable(
                name, unit.slots.size(), type == null ? null : new Converter(type, unit.names), constant, cursor);
        unit.slots.add(type == null ? SqlType.UNKNOWN : type.type());
        variables.put(name, variable);
        return variable;
    }

    Variable declare(String name, SqlType type, boolean constant) {
        return declare(name, new ColumnDef(name, type, true, null), constant, null);
    }

    void alias(String name, Variable variable) {
        variables.put(name, variable);
    }

    void requireUndeclared(Identifier name) {
        if (variables.containsKey(name.text())) {
            throw errorAt(name, ErrorCode.SYNTAX_ERROR, "duplicate declaration of \"" + name + "\"");
        }
    }

    /** Resolves the start of a dotted name to a variable, and perhaps a field. Returns null if there is none. */
    Fragment.@Nullable Reference find(List<String> name) {
        for (BlockScope scope = this; scope != null; scope = scope.parent) {
            for (int length = 1; length <= Math.min(2, name.size()); length++) {
                Variable variable = length == 1 || name.get(0).equals(scope.label)
                        ? scope.variables.get(name.get(length - 1))
                        : null;
                if (variable != null && (name.size() == length || variable.isRow())) {
                    return new Fragment.Reference(
                            variable, name.subList(0, length), name.size() == length ? null : name.get(length));
                }
            }
        }
        return null;
    }

    /** Resolves a name like {@link #find}. Throws SYNTAX_ERROR if it is not a variable. */
    Fragment.Reference require(QualifiedName name) {
        Fragment.Reference found = find(name.texts());
        if (found == null) {
            throw errorAt(name, ErrorCode.SYNTAX_ERROR, "\"" + name + "\" is not a known variable");
        }
        return found;
    }

    /** Returns the destination of EXIT or CONTINUE. */
    Step.Jump destination(PlStatement.Jump node) {
        String verb = node.exit() ? "EXIT" : "CONTINUE";
        for (BlockScope scope = this; scope != null; scope = scope.parent) {
            if (node.label() == null ? scope.next != null : node.label().text().equals(scope.label)) {
                Step.Jump jump = node.exit() ? scope.exit : scope.next;
                if (jump == null) {
                    throw errorAt(
                            node,
                            ErrorCode.SYNTAX_ERROR,
                            "block label \"" + node.label() + "\" cannot be used in CONTINUE");
                }
                return jump;
            }
        }
        throw errorAt(
                node,
                ErrorCode.SYNTAX_ERROR,
                node.label() == null
                        ? verb + " cannot be used outside a loop"
                        : "no enclosing block or loop has the label \"" + node.label() + "\"");
    }

    Fragment fragment(Sql sql) {
        List<Fragment.Reference> references =
                sql.names().stream().map(this::find).filter(Objects::nonNull).toList();
        return new Fragment(sql, references, unit.conflict, unit.readOnly, (SessionLiterals) unit.literals.next());
    }

    /** Compiles an expression whose value is converted to a type. */
    Function<Frame, @Nullable Object> value(Sql sql, SqlType type) {
        Fragment fragment = fragment(sql);
        Converter converter = converter(type);
        return frame -> fragment.evaluate(frame, converter);
    }

    /** Compiles a condition. NULL counts as false. */
    Predicate<Frame> condition(Sql sql) {
        Fragment fragment = fragment(sql);
        Converter converter = converter(SqlType.BOOLEAN);
        return frame -> Boolean.TRUE.equals(fragment.evaluate(frame, converter));
    }

    /** Compiles an expression whose value is converted to its text form, which for TRUE is {@code t}. */
    Function<Frame, @Nullable String> text(Sql sql) {
        Fragment fragment = fragment(sql);
        return frame -> {
            Object value = fragment.evaluate(frame);
            return value == null ? null : frame.format(value, frame.lastType);
        };
    }

    /** Returns a value, or throws NULL_VALUE_NOT_ALLOWED. */
    static <T> T notNull(@Nullable T value, String subject) {
        if (value == null) {
            throw new TarnException(ErrorCode.NULL_VALUE_NOT_ALLOWED, subject + " cannot be null");
        }
        return value;
    }
}
