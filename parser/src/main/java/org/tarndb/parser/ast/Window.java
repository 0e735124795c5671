package org.tarndb.parser.ast;

/** The window of an OVER clause: a name or an inline specification. */
public sealed interface Window extends Node permits WindowName, WindowSpecification {}
