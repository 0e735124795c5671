package org.tarndb.planner.contrib;

import java.util.List;
import org.tarndb.planner.function.builtin.OperatorClasses;
import org.tarndb.storage.index.OperatorClass;

/** The extension {@code btree_gist}, which lets a GiST index include scalar columns. */
public final class BtreeGistExtension extends BundledExtension {

    public BtreeGistExtension() {
        super("btree_gist", "1.8", "Scalar columns in GiST indexes");
    }

    @Override
    public List<OperatorClass> operatorClasses() {
        return OperatorClasses.gistScalars();
    }
}
