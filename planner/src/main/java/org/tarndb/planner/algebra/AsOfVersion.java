package org.tarndb.planner.algebra;

import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.PointInTime;
import org.tarndb.planner.exec.scan.AsOf;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.txn.view.ReadView;

/**
 * A historical database version that a statement reads with AS OF.
 *
 * @param catalog the version's catalog with the current enum labels, so that its rows can meet new ones
 */
public record AsOfVersion(PointInTime point, ReadView view, Catalog catalog) {
    /** Creates a version for a statement that resolves its other names in {@code current}. */
    public static AsOfVersion of(PointInTime point, ReadView view, Catalog current) {
        Catalog catalog = view.catalog();
        for (TypeDef type : current.objects(TypeDef.class)) {
            if (catalog.object(type.id()) instanceof TypeDef old && !old.equals(type)) {
                catalog = catalog.withObject(type.withName(old.name()));
            }
        }
        return new AsOfVersion(point, view, catalog);
    }

    /** Wraps a plan so that it reads this version. */
    Plan wrap(Plan plan) {
        return new AsOf(plan, point, view.catalog());
    }
}
