package org.tarndb.storage.catalog;

import java.util.List;
import java.util.Objects;
import org.tarndb.storage.format.Stored;

/**
 * A user-defined infix operator. It stands for a call of its function, whose inputs have the types of the operands.
 *
 * @param operandOids the {@linkplain RoutineDef#inputOids input types} of the function, which cannot change
 */
@Stored(131)
public record OperatorDef(
        @Stored(1) long id,
        @Stored(2) ObjectName name,
        @Stored(3) long functionId,
        @Stored(4) List<Long> operandOids) implements SchemaObject {
    public OperatorDef {
        operandOids = List.copyOf(operandOids);
    }

    /** Returns the operators with a symbol in one schema. */
    public static List<OperatorDef> named(Catalog catalog, ObjectName name) {
        return catalog.find(Namespace.OPERATOR, name).stream()
                .map(address -> (OperatorDef) catalog.containerOf(address))
                .toList();
    }

    public RoutineDef function(Catalog catalog) {
        return (RoutineDef) Objects.requireNonNull(catalog.object(functionId));
    }

    @Override
    public ObjectKind kind() {
        return ObjectKind.OPERATOR;
    }

    @Override
    public Namespace namespace() {
        return Namespace.OPERATOR;
    }

    @Override
    public void outline(Outline outline, ObjectGraph others) {
        outline.depend(
                ObjectAddress.of(this),
                Dependency.Type.NORMAL,
                List.of(ObjectAddress.of(ObjectKind.FUNCTION, functionId, 0)));
    }

    @Override
    public OperatorDef withName(ObjectName newName) {
        return new OperatorDef(id, newName, functionId, operandOids);
    }
}
