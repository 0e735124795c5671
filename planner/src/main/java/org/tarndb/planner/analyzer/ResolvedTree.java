package org.tarndb.planner.analyzer;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FieldSelection;
import org.tarndb.parser.ast.expression.WholeRow;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.expr.RowField;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.planner.function.Routine;
import org.tarndb.planner.function.builtin.PgSignatures;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.CompositeDef;
import org.tarndb.storage.type.SqlType;

/**
 * The syntax tree of one statement or expression with a {@link ResolvedNode} for each of its nodes, and the objects
 * that it depends on. Storing and printing SQL read only this. Not thread-safe. See docs/internals/catalog.md.
 *
 * <p>Only SQL that is stored or printed has a <em>complete</em> tree. Any other tree keeps just what binding itself
 * reads again: domains, routines, expansions and the columns that are read.
 */
public final class ResolvedTree {
    private final @Nullable Catalog catalog;
    private final Map<Object, ResolvedNode> nodes = new IdentityHashMap<>(0);
    private final ResolvedNode discarded = new ResolvedNode();
    private final Set<ObjectAddress> uses = new LinkedHashSet<>();
    private final List<ResultColumn> reads = new ArrayList<>();
    private final List<OutputColumn> wholeRowColumns = new ArrayList<>(0);
    /** The names of the fields that are selected from records. */
    private final List<String> recordFields = new ArrayList<>(0);

    private @Nullable Unprintable unprintable;

    /** The number of aggregate, window and set-returning calls that have been bound. */
    int nonScalarCalls;

    /** Creates a tree, which is complete if it has a catalog. */
    ResolvedTree(@Nullable Catalog catalog) {
        this.catalog = catalog;
    }

    public boolean isComplete() {
        return catalog != null;
    }

    /** Returns the decisions about a node, which is compared by identity. */
    public ResolvedNode of(Node node) {
        return nodes.computeIfAbsent(node, unused -> new ResolvedNode());
    }

    /** Returns a node that receives a decision, which is lost unless the tree is complete. */
    public ResolvedNode record(Node node) {
        return isComplete() ? of(node) : discarded;
    }

    /** Behaves like {@link #record} for the string instance in a literal, which its plan shares. */
    public ResolvedNode literal(Object text) {
        return isComplete() ? nodes.computeIfAbsent(text, unused -> new ResolvedNode()) : discarded;
    }

    /** Records the type of a literal. The operand of IN or BETWEEN gets one in each comparison, but is stored once. */
    void setLiteralType(Object text, SqlType type) {
        ResolvedNode node = literal(text);
        if (isComplete()
                && node.literalType != null
                && !TypeDef.usedBy(List.of(node.literalType)).equals(TypeDef.usedBy(List.of(type)))) {
            unprintable = Unprintable.SHARED_LABEL;
        }
        node.literalType = type;
    }

    /** Returns the syntax nodes of one kind, in no particular order. */
    public <T> List<T> find(Class<T> kind) {
        return nodes.keySet().stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    public DomainDef.@Nullable Use domainOf(Expression node) {
        ResolvedNode found = nodes.isEmpty() ? null : nodes.get(node);
        return found == null ? null : found.domain;
    }

    /** Records the domain of an expression and returns its bound form. */
    Expr setDomain(Expression node, DomainDef.@Nullable Use domain, Expr bound) {
        setDomain(node, domain);
        return bound;
    }

    void setDomain(Expression node, DomainDef.@Nullable Use domain) {
        if (domain != null || (!nodes.isEmpty() && nodes.containsKey(node))) {
            of(node).domain = domain;
        }
    }

    /** Returns the routine of a bound call, or null for a built-in function. */
    public @Nullable RoutineDef routineOf(QualifiedName name) {
        ResolvedNode found = nodes.get(name);
        Routine routine = found == null ? null : found.routine;
        return routine == null ? null : routine.definition();
    }

    /** Records the types to which PostgreSQL converts the leading arguments of a built-in function or operator. */
    void addArguments(ResolvedCall call, List<Expression> arguments, List<ColumnDef> types) {
        List<SqlType> parameters = PgSignatures.parameterTypes(
                call, types.stream().map(ColumnDef::type).toList());
        for (int i = 0; i < arguments.size(); i++) {
            ColumnDef domain = ExpressionDomains.ofParameter(call, i, types);
            of(arguments.get(i)).target = domain == null || parameters.get(i).equals(SqlType.UNKNOWN)
                    ? ParameterTypes.declaration(parameters.get(i))
                    : domain;
        }
    }

    /** Records an operator whose operands have no domains. See {@link #addArguments}. */
    void addOperator(Expression node, ResolvedCall call, List<Expression> operands, List<SqlType> types) {
        if (isComplete()) {
            of(node).call = call;
            addArguments(
                    call,
                    operands,
                    types.stream().map(ParameterTypes::declaration).toList());
        }
    }

    /** Records a construct that prevents storing the statement. Null allows storing text that is never printed. */
    public void setUnprintable(@Nullable Unprintable construct) {
        unprintable = construct;
    }

    /** Throws FEATURE_NOT_SUPPORTED if the statement contains an {@link Unprintable} construct. */
    public void requirePrintable() {
        if (!isComplete()) {
            throw TarnException.internal("the tree of stored SQL is not complete");
        } else if (unprintable != null) {
            throw unprintable.error();
        }
    }

    // Dependencies

    /**
     * Returns the relations, columns, row types and extensions that the SQL relies on. As in PostgreSQL, a whole row
     * uses no column, unless a field of the same name is selected from a row value whose origin is unknown.
     */
    public Set<ObjectAddress> uses() {
        for (OutputColumn column : wholeRowColumns) {
            if (recordFields.contains(column.label())) {
                addColumn(column);
            }
        }
        return uses;
    }

    public void use(ObjectAddress address) {
        if (isComplete()) {
            uses.add(address);
        }
    }

    /** Records the column or key that an identifier denotes. */
    public void use(Identifier name, ObjectAddress address) {
        record(name).address = address;
        use(address);
    }

    /** Returns the table and view columns that the SQL has read so far, even within a whole row. Modifiable. */
    public List<ResultColumn> reads() {
        return reads;
    }

    public boolean usesWholeRow() {
        return !wholeRowColumns.isEmpty();
    }

    /** Records the table or view that a FROM item or a DML statement names. */
    public void addRelation(QualifiedName name, ObjectName relation) {
        record(name).relation = relation;
        SchemaObject object = catalog == null ? null : catalog.object(relation);
        if (object != null) {
            uses.add(ObjectAddress.of(object));
        }
    }

    /** Records a column that a node names. A column that is only {@linkplain ResolvedNode#isListed listed} can be dropped. */
    public void addColumn(OutputColumn column, Node node) {
        if (!nodes.isEmpty() && nodes.getOrDefault(node, discarded).isListed) {
            of(node).address = addressOf(column);
        } else {
            addColumn(column);
        }
    }

    private void addColumn(OutputColumn column) {
        if (column.column().table() != null) {
            reads.add(column.column());
        }
        dependOn(column);
    }

    /** Prevents dropping or retyping a column, without reading it. */
    public void dependOn(OutputColumn column) {
        ObjectAddress address = isComplete() ? addressOf(column) : null;
        if (address != null) {
            uses.add(address);
        }
    }

    /** Returns the address of a column that comes from a row type, or from a relation that the SQL names, or null. */
    private @Nullable ObjectAddress addressOf(OutputColumn output) {
        ResultColumn column = output.column();
        RowField field = output.field();
        if (column.table() == null) {
            return field == null ? null : selectField(field.row().type(), field.index());
        }
        SchemaObject relation = catalog == null ? null : catalog.object(column.table());
        return relation != null && uses.contains(ObjectAddress.of(relation)) && relation.ordinalOf(column.name()) >= 0
                ? ObjectAddress.column(relation, column.name())
                : null;
    }

    void addWholeRow(List<OutputColumn> columns) {
        wholeRowColumns.addAll(columns);
        reads.addAll(OutputColumn.columns(columns));
    }

    /** Records the use of a field, and returns its name. */
    Identifier addField(SqlType row, Identifier name) {
        if (row.isPseudoType()) {
            recordFields.add(name.text());
        }
        for (int i = 0; i < row.fields().size(); i++) {
            ObjectAddress field = row.fields().get(i).name().equals(name.text()) ? selectField(row, i) : null;
            if (field != null) {
                use(name, field);
            }
        }
        return name;
    }

    /** Records that the SQL relies on the type of a field. Returns its address, or null for a field of a record. */
    private @Nullable ObjectAddress selectField(SqlType row, int index) {
        CompositeDef type = row.compositeDef();
        if (type == null || !isComplete()) {
            return null;
        }
        ObjectAddress column = ObjectAddress.of(ObjectKind.COLUMN, type.id(), type.numberOf(index));
        uses.addAll(TypeDef.addressesOf(row));
        uses.add(column.inRowValue());
        return column;
    }

    /** Gives the plan or a copy of a row constructor the constructor's decisions, and returns it. */
    public <T> T share(Object constructor, T equivalent) {
        ResolvedNode node = constructor instanceof Node written && isComplete() ? of(written) : nodes.get(constructor);
        if (node != null) {
            nodes.put(equivalent, node);
        }
        return equivalent;
    }

    /** Records the named row type that a cast, an assignment or a call gives to the plan of a row constructor. */
    void setRowType(Expr constructor, SqlType type) {
        nodes.getOrDefault(constructor, discarded).literalType = type;
    }

    /** Records a value that is converted to a named row type. Only a literal or a {@link #setRowType} follows it. */
    void addConversion(Expr value, SqlType type) {
        boolean follows = Coercer.isUnknown(value) || type.equals(literal(value).literalType);
        type.withNestedTypes()
                .flatMap(nested -> TypeDef.addressesOf(nested).stream())
                .flatMap(
                        address -> Stream.of(address, address.inRowValue(), follows ? address : address.inColumnList()))
                .forEach(this::use);
    }

    // Expansions

    /** Returns the {@linkplain ResolvedNode#expansion expansions} of some expressions, or else the expressions. */
    public List<Expression> expand(List<Expression> values) {
        List<Expression> expanded = new ArrayList<>(values.size());
        for (Expression value : values) {
            expanded.addAll(Objects.requireNonNullElse(of(value).expansion, List.of(value)));
        }
        return expanded;
    }

    /** Records the columns of a FROM item that a {@code *} or a field selection stands for. */
    void addColumns(Expression node, QualifiedName relation, List<OutputColumn> columns) {
        columns.forEach(this::addColumn);
        of(node).expansion = columns.stream()
                .map(column -> reference(relation.texts(), of(relation).source, column, node))
                .toList();
    }

    /** Records the fields that {@code (row).field} or {@code (row).*} stands for. */
    void addFields(FieldSelection node, SqlType row, List<OutputColumn> fields) {
        if (node.field() != null) {
            addField(row, node.field());
            return;
        }
        of(node).expansion = fields.stream()
                .<Expression>map(field -> new FieldSelection(
                        node.operand(), addField(row, Identifiers.of(field.label())), node.position()))
                .toList();
    }

    /** Records the columns of a {@code *} in a select list. An item whose labels repeat keeps a {@code *} of its own. */
    void addStar(SelectItem.AllColumns star, List<OutputColumn> columns, RowScope row) {
        List<Expression> values = new ArrayList<>();
        Map<OutputColumn, RowScope.Relation> sources = new HashMap<>();
        row.relations()
                .forEach(relation -> relation.columns().forEach(column -> sources.putIfAbsent(column, relation)));
        Map<RowScope.Relation, Boolean> keepsStar = new IdentityHashMap<>();
        for (OutputColumn column : columns) {
            RowScope.Relation source = sources.get(column);
            String table =
                    star.qualifier() != null ? star.qualifier().last().text() : source == null ? null : source.name();
            TableReference item =
                    star.qualifier() != null ? of(star.qualifier()).source : source == null ? null : source.source();
            if (table == null
                    || source == null
                    || !keepsStar.computeIfAbsent(
                            source,
                            relation -> hasRepeatedLabels(relation)
                                    && Collections.indexOfSubList(columns, relation.columns()) >= 0)) {
                Expression value = reference(table == null ? List.of() : List.of(table), item, column, star);
                of(value).isListed = of(star).isListed;
                addColumn(column, value);
                values.add(value);
                continue;
            }
            if (source.columns().indexOf(column) == 0) {
                QualifiedName name = Identifiers.qualified(List.of(table));
                of(name).source = item;
                values.add(new WholeRow(name, star.position()));
            }
            // Without the column, the aliases of a join would name other columns.
            Stream.ofNullable(addressOf(column)).forEach(address -> uses.add(address.inColumnList()));
        }
        of(star).columns = columns;
        of(star).expansion = values;
    }

    private static boolean hasRepeatedLabels(RowScope.Relation relation) {
        return relation.columns().stream().map(OutputColumn::label).distinct().count()
                < relation.columns().size();
    }

    /** Returns the name of a column that {@code *} stands for, which may be a field of a routine's parameter. */
    private Expression reference(
            List<String> qualifier, @Nullable TableReference source, OutputColumn column, Node place) {
        QualifiedName name = Identifiers.qualified(
                Stream.concat(qualifier.stream(), Stream.of(column.label())).toList());
        of(name).source = source;
        if (column.expr() instanceof RowField field && field.row() instanceof ParameterRef) {
            addField(field.row().type(), name.last());
        }
        return new ColumnReference(name, place.position());
    }
}
