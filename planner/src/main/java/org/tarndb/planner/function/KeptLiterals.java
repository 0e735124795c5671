package org.tarndb.planner.function;

/** A handle for the values that one statement of a routine keeps for literals such as {@code 'now'}. */
public interface KeptLiterals {}
