package org.tarndb.parser.ast;

public enum UnaryOperator {
    PLUS("+"),
    MINUS("-"),
    NOT("NOT");

    private final String symbol;

    UnaryOperator(String symbol) {
        this.symbol = symbol;
    }

    public String symbol() {
        return symbol;
    }
}
