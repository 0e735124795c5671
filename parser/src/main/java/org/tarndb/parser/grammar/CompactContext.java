package org.tarndb.parser.grammar;

import java.util.ArrayList;
import java.util.List;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.ParseTree;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the parse tree's nodes. Most have one child, but ANTLR's own class makes room for ten, and creates
 * an iterator for each access.
 */
public class CompactContext extends ParserRuleContext {
    public CompactContext() {}

    public CompactContext(@Nullable ParserRuleContext parent, int invokingState) {
        super(parent, invokingState);
    }

    @Override
    public <T extends ParseTree> T addAnyChild(T child) {
        if (getChildCount() == 0) {
            children = List.of(child);
            return child;
        }
        if (children.size() == 1) {
            ParseTree first = children.get(0);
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
            children = List.of();
        }
    }

    @Override
    public <T extends ParseTree> @Nullable T getChild(Class<? extends T> type, int index) {
        int found = 0;
        for (int i = 0; i < getChildCount(); i++) {
            if (type.isInstance(children.get(i)) && found++ == index) {
                return type.cast(children.get(i));
            }
        }
        return null;
    }

    @Override
    public @Nullable TerminalNode getToken(int type, int index) {
        int found = 0;
        for (int i = 0; i < getChildCount(); i++) {
            if (children.get(i) instanceof TerminalNode token
                    && token.getSymbol().getType() == type
                    && found++ == index) {
                return token;
            }
        }
        return null;
    }

    @Override
    public <T extends ParserRuleContext> List<T> getRuleContexts(Class<? extends T> type) {
        List<T> found = List.of();
        for (int i = 0; i < getChildCount(); i++) {
            if (type.isInstance(children.get(i))) {
                found = found.isEmpty() ? new ArrayList<>(children.size() - i) : found;
                found.add(type.cast(children.get(i)));
            }
        }
        return found;
    }
}
