package org.tarndb.jdbc.convert;

import static java.lang.reflect.Array.newInstance;
import static java.lang.reflect.Array.set;

import java.lang.invoke.MethodType;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.BuiltinTypes;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;
import org.tarndb.storage.type.TypeKind;

/** A JDBC array whose elements are in memory. Indexes select items of the first dimension, and always start at 1. */
public final class ArrayValue implements Array {
    /** The services of the connection that owns an array or a result. */
    public interface Owner {
        /** Returns the session time zone. */
        ZoneId zone();

        TextStyle style();

        ResultSet newResultSet(Rows rows);
    }

    private final SqlType type;
    private final List<@Nullable Object> elements;
    private final Owner owner;
    private boolean freed;

    ArrayValue(SqlType type, Object value, Owner owner) {
        this.type = type;
        this.elements = SqlType.elements(value);
        this.owner = owner;
    }

    /**
     * Implements {@code Connection.createArrayOf}. The elements of a type that is not built in, such as an enum, remain
     * text until a statement uses the array.
     */
    public static Array create(String typeName, @Nullable Object[] objects, Owner owner) throws SQLException {
        try {
            SqlType type = Objects.requireNonNullElse(BuiltinTypes.parse(typeName), SqlType.TEXT)
                    .unconstrained();
            return new ArrayValue(
                    SqlType.array(type), JavaValues.elements(objects, type, owner.zone(), owner.style()), owner);
        } catch (TarnException e) {
            throw SqlErrors.of(e);
        }
    }

    SqlValue toValue() throws SQLException {
        checkNotFreed();
        return new SqlValue(type, elements);
    }

    private void checkNotFreed() throws SQLException {
        if (freed) {
            throw SqlErrors.of(ErrorCode.OBJECT_NOT_IN_STATE, "array has been freed");
        }
    }

    private List<@Nullable Object> slice(long index, int count) throws SQLException {
        checkNotFreed();
        List<@Nullable Object> items = ArrayShape.items(elements);
        if (index < 1 || index > items.size() + 1L || count < 0) {
            throw SqlErrors.of(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "cannot read " + count + " elements at index " + index + " of an array of length " + items.size());
        }
        return items.subList((int) index - 1, (int) Math.min(index - 1 + count, items.size()));
    }

    private SqlType itemType() {
        return ArrayShape.of(elements).dimensions() > 1 ? type : type.element();
    }

    /** Converts this array to a Java array class with the same number of dimensions. */
    Object toJavaArray(Class<?> arrayClass) throws SQLException {
        return toJavaArray(arrayClass.getComponentType(), 1, elements.size());
    }

    /** Converts items to a Java array with a component class, which may be primitive. */
    private Object toJavaArray(Class<?> component, long index, int count) throws SQLException {
        List<@Nullable Object> values = slice(index, count);
        SqlType itemType = itemType();
        ColumnReader reader = ColumnReader.of(itemType, owner);
        Class<?> boxed = MethodType.methodType(component).wrap().returnType();
        Object array = newInstance(component, values.size());
        for (int i = 0; i < values.size(); i++) {
            if (values.get(i) != null) {
                set(array, i, reader.readAs(boxed, ListRows.ofValue(itemType, values.get(i)), 0));
            } else if (component.isPrimitive()) {
                throw SqlErrors.of(ErrorCode.INVALID_CAST, "cannot convert a null array element to " + component);
            }
        }
        return array;
    }

    @Override
    public String getBaseTypeName() {
        return type.element().shortName();
    }

    @Override
    public int getBaseType() {
        return JdbcTypes.typeCode(type.element().kind());
    }

    @Override
    public Object getArray() throws SQLException {
        return getArray(1, elements.size());
    }

    @Override
    public Object getArray(Map<String, Class<?>> map) throws SQLException {
        return getArray();
    }

    @Override
    public Object getArray(long index, int count) throws SQLException {
        TypeKind kind = type.element().kind();
        Class<?> component = kind == TypeKind.SMALLINT ? Short.class : JdbcTypes.javaClass(type.element());
        for (int i = 1; i < ArrayShape.of(elements).dimensions(); i++) {
            component = component.arrayType();
        }
        return toJavaArray(component, index, count);
    }

    @Override
    public Object getArray(long index, int count, Map<String, Class<?>> map) throws SQLException {
        return getArray(index, count);
    }

    @Override
    public ResultSet getResultSet() throws SQLException {
        return getResultSet(1, elements.size());
    }

    @Override
    public ResultSet getResultSet(Map<String, Class<?>> map) throws SQLException {
        return getResultSet();
    }

    @Override
    public ResultSet getResultSet(long index, int count) throws SQLException {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (Object element : slice(index, count)) {
            rows.add(new @Nullable Object[] {index + rows.size(), element});
        }
        return owner.newResultSet(new ListRows(
                List.of(ResultColumn.of("INDEX", SqlType.INTEGER), ResultColumn.of("VALUE", itemType())), rows));
    }

    @Override
    public ResultSet getResultSet(long index, int count, Map<String, Class<?>> map) throws SQLException {
        return getResultSet(index, count);
    }

    @Override
    public void free() {
        freed = true;
    }

    @Override
    public String toString() {
        return type.format(elements, owner.zone(), owner.style());
    }
}
