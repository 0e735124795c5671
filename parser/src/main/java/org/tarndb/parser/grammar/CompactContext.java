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

    /** The result of {@link #getRuleIndex}, which the parser stores to save the call. */
    int ruleIndex;

    public CompactContext() {}

    public CompactContext(@Nullable ParserRuleContext parent, int invokingState) {
        super(parent, invokingState);
    }

    @Override
    public void copyFrom(ParserRuleContext rule) {
        super.copyFrom(rule);
        ruleIndex = rule.getRuleIndex();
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

    /** Returns the child at a position among those of one rule, or null. The caller casts it to the rule's class. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    final <T> @Nullable T child(int rule, int position) {
        for (int i = 0, found = 0; i < count; i++) {
            if ((i == 0 ? first : others[i - 1]) instanceof CompactContext child
                    && child.ruleIndex == rule
                    && found++ == position) {
                return (T) child;
            }
        }
        return null;
    }

    /** Returns the children of one rule, whose class is {@code T}. */
    @SuppressWarnings("unchecked")
    final <T> List<T> children(int rule) {
        List<T> found = null;
        for (int i = 0; i < count; i++) {
            if ((i == 0 ? first : others[i - 1]) instanceof CompactContext child && child.ruleIndex == rule) {
                found = found == null ? new ArrayList<>(count - i) : found;
                found.add((T) child);
            }
        }
        return found == null ? List.of() : found;
    }

    @Override
    public <T extends ParseTree> @Nullable T getChild(Class<? extends T> type, int index) {
        for (int i = 0, found = 0; i < count; i++) {
            if (type.isInstance(getChild(i)) && found++ == index) {
                return type.cast(getChild(i));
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
        return children().stream().filter(type::isInstance).<T>map(type::cast).toList();
    }
}
