package org.tarndb.parser.grammar;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.ParseTree;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.antlr.v4.runtime.tree.TerminalNodeImpl;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the parse tree's nodes. Most have one child, but ANTLR's own class makes room for ten, and creates
 * an iterator for each access. The inherited field {@code children} is always null.
 */
public class CompactContext extends ParserRuleContext {
    private static final ParseTree[] NONE = {};

    private ParseTree[] nodes = NONE;
    private int count;

    /** Whether this is a labeled alternative, whose class extends that of its rule. */
    private boolean isAlternative;

    public CompactContext() {}

    public CompactContext(@Nullable ParserRuleContext parent, int invokingState) {
        super(parent, invokingState);
    }

    @Override
    public void copyFrom(ParserRuleContext rule) {
        super.copyFrom(rule);
        isAlternative = true;
    }

    /** Returns whether a node belongs to a rule. {@code isInstance} calls into the JVM unless it is fully compiled. */
    private static boolean isRule(@Nullable ParseTree node, Class<?> type) {
        return node instanceof CompactContext rule
                && (rule.getClass() == type || (rule.isAlternative && type.isInstance(rule)));
    }

    @Override
    public <T extends ParseTree> T addAnyChild(T child) {
        if (count == nodes.length) {
            ParseTree[] larger = new ParseTree[2 + 2 * count];
            if (count > 0) {
                System.arraycopy(nodes, 0, larger, 0, count);
            }
            nodes = larger;
        }
        nodes[count++] = child;
        return child;
    }

    @Override
    public void removeLastChild() {
        count--;
    }

    @Override
    public int getChildCount() {
        return count;
    }

    @Override
    public @Nullable ParseTree getChild(int index) {
        return index >= 0 && index < count ? nodes[index] : null;
    }

    /** Returns the children, which the caller must not modify. */
    public List<ParseTree> children() {
        return Arrays.asList(nodes).subList(0, count);
    }

    @Override
    @SuppressWarnings("unchecked") // isRule checks the class.
    public <T extends ParseTree> @Nullable T getChild(Class<? extends T> type, int index) {
        for (int i = 0, found = 0; i < count; i++) {
            ParseTree child = nodes[i];
            if (isRule(child, type) && found++ == index) {
                return (T) child;
            }
        }
        return null;
    }

    @Override
    public @Nullable TerminalNode getToken(int type, int index) {
        for (int i = 0, found = 0; i < count; i++) {
            if (nodes[i] instanceof TerminalNodeImpl token && token.symbol.getType() == type && found++ == index) {
                return token;
            }
        }
        return null;
    }

    @Override
    public List<TerminalNode> getTokens(int type) {
        List<TerminalNode> found = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            if (nodes[i] instanceof TerminalNodeImpl token && token.symbol.getType() == type) {
                found.add(token);
            }
        }
        return found;
    }

    @Override
    public <T extends ParserRuleContext> List<T> getRuleContexts(Class<? extends T> type) {
        List<T> found = List.of();
        for (int i = 0; i < count; i++) {
            ParseTree child = nodes[i];
            if (isRule(child, type)) {
                found = found.isEmpty() ? new ArrayList<>(count - i) : found;
                found.add(type.cast(child));
            }
        }
        return found;
    }
}
