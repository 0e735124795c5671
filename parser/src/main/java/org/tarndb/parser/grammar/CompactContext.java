package org.tarndb.parser.grammar;

import java.util.ArrayList;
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

    private @Nullable ParseTree first;
    private ParseTree[] others = NONE;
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
        if (count == 0) {
            first = child;
        } else {
            if (count > others.length) {
                ParseTree[] larger = new ParseTree[2 * count];
                System.arraycopy(others, 0, larger, 0, others.length);
                others = larger;
            }
            others[count - 1] = child;
        }
        count++;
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
        return index < 0 || index >= count ? null : index == 0 ? first : others[index - 1];
    }

    /** Returns a new list of the children. */
    public List<ParseTree> children() {
        List<ParseTree> all = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            all.add(getChild(i));
        }
        return all;
    }

    @Override
    @SuppressWarnings("unchecked") // isRule checks the class.
    public <T extends ParseTree> @Nullable T getChild(Class<? extends T> type, int index) {
        for (int i = 0, found = 0; i < count; i++) {
            ParseTree child = i == 0 ? first : others[i - 1];
            if (isRule(child, type) && found++ == index) {
                return (T) child;
            }
        }
        return null;
    }

    @Override
    public @Nullable TerminalNode getToken(int type, int index) {
        for (int i = 0, found = 0; i < count; i++) {
            if ((i == 0 ? first : others[i - 1]) instanceof TerminalNodeImpl token
                    && token.symbol.getType() == type
                    && found++ == index) {
                return token;
            }
        }
        return null;
    }

    @Override
    public List<TerminalNode> getTokens(int type) {
        List<TerminalNode> found = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            if ((i == 0 ? first : others[i - 1]) instanceof TerminalNodeImpl token && token.symbol.getType() == type) {
                found.add(token);
            }
        }
        return found;
    }

    @Override
    public <T extends ParserRuleContext> List<T> getRuleContexts(Class<? extends T> type) {
        List<T> found = List.of();
        for (int i = 0; i < count; i++) {
            ParseTree child = i == 0 ? first : others[i - 1];
            if (isRule(child, type)) {
                found = found.isEmpty() ? new ArrayList<>(count - i) : found;
                found.add(type.cast(child));
            }
        }
        return found;
    }
}
