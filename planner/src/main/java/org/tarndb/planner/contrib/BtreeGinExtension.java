package org.tarndb.planner.contrib;

import java.util.List;
import org.tarndb.planner.function.builtin.OperatorClasses;
import org.tarndb.storage.index.OperatorClass;

/** The extension {@code btree_gin}, which lets a GIN index include scalar columns. */
public final class BtreeGinExtension extends BundledExtension {

    public BtreeGinExtension() {
        super("btree_gin", "1.3", "Scalar columns in GIN indexes");
    }

    @Override
    public List<OperatorClass> operatorClasses() {
        return OperatorClasses.scalars();
    }
}
