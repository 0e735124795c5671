package org.tarndb.planner.exec.setop;

/** Set operations. */
public enum SetKind {
    UNION,
    INTERSECT,
    EXCEPT
}
