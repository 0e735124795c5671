package org.tarndb.parser.grammar;

import java.util.ArrayList;
import java.util.List;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.ParseTree;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the parse tree's nodes. Most have one child, but ANTLR's own class makes room for ten, and creates
 * an iterator for each access. The field {@code children} is null until there is a second child.
 */
public class CompactContext extends ParserRuleContext {
    private @Nullable ParseTree first;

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
        if (first == null) {
            first = child;
            return child;
        }
        if (children == null) {
            children = new ArrayList<>(4);
            children.add(first);
        }
        children.add(child);
        return child;
    }

    @Override
    public void removeLastChild() {
        if (getChildCount() > 1) {
            super.removeLastChild();
        } else {
            first = null;
            children = null;
        }
    }

    @Override
    public int getChildCount() {
        return children != null ? children.size() : first == null ? 0 : 1;
    }

    @Override
    public @Nullable ParseTree getChild(int index) {
        return index == 0 ? first : super.getChild(index);
    }

    /** Returns the children, which the caller must not modify. */
    public List<ParseTree> children() {
        return children != null ? children : first == null ? List.of() : List.of(first);
    }

    @Override
    @SuppressWarnings("unchecked") // isRule checks the class.
    public <T extends ParseTree> @Nullable T getChild(Class<? extends T> type, int index) {
        for (int i = 0, found = 0, count = getChildCount(); i < count; i++) {
            ParseTree child = i == 0 ? first : children.get(i);
            if (isRule(child, type) && found++ == index) {
                return (T) child;
            }
        }
        return null;
    }

    @Override
    public @Nullable TerminalNode getToken(int type, int index) {
        for (int i = 0, found = 0, count = getChildCount(); i < count; i++) {
            if ((i == 0 ? first : children.get(i)) instanceof TerminalNode token
                    && token.getSymbol().getType() == type
                    && found++ == index) {
                return token;
            }
        }
        return null;
    }

    @Override
    public List<TerminalNode> getTokens(int type) {
        if (children != null) {
            return super.getTokens(type);
        }
        TerminalNode token = getToken(type, 0);
        return token == null ? List.of() : List.of(token);
    }

    @Override
    public <T extends ParserRuleContext> List<T> getRuleContexts(Class<? extends T> type) {
        List<T> found = List.of();
        for (int i = 0, count = getChildCount(); i < count; i++) {
            ParseTree child = i == 0 ? first : children.get(i);
            if (isRule(child, type)) {
                found = found.isEmpty() ? new ArrayList<>(count - i) : found;
                found.add(type.cast(child));
            }
        }
        return found;
    }
}
