package org.tarndb.planner.exec.setop;

/** The set operators. */
public enum SetKind {
    UNION,
    INTERSECT,
    EXCEPT
}
