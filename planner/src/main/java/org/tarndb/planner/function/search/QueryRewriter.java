package org.tarndb.planner.function.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ResultSize;
import org.tarndb.storage.type.TsQuery;
import org.tarndb.storage.type.TsQuery.Kind;
import org.tarndb.storage.type.TsQueryType;

/**
 * The replacement of subqueries for {@code ts_rewrite}. A target matches regardless of the order and grouping of AND
 * and OR, and of weights. The result has its operands in PostgreSQL's order. Not thread-safe.
 */
public final class QueryRewriter {
    private static final int MAX_GROUPED_NODES = 1000;
    private static final int MAX_HEIGHT = 2000;
    private static final int NODE_BYTES = 32;

    /**
     * A node with any number of operands, from right to left.
     *
     * @param source the original node, which supplies the operator or the lexeme
     * @param size the number of nodes, in which a shared substitute counts each time it occurs
     */
    private record Node(TsQuery source, List<Node> operands, long size, int height) implements Comparable<Node> {
        /** Checks the limits at each step, because a series of rules can grow a query exponentially. */
        Node(TsQuery source, List<Node> operands) {
            this(
                    source,
                    operands,
                    1 + operands.stream().mapToLong(Node::size).sum(),
                    1 + operands.stream().mapToInt(Node::height).max().orElse(0));
            ResultSize.checkHeapBytes(size * NODE_BYTES);
            if (height > MAX_HEIGHT) {
                throw new TarnException(ErrorCode.STATEMENT_TOO_COMPLEX, "tsquery is nested too deeply");
            }
        }

        /** Keeps the grouping of a query, which affects the order of the result, unless it could be too deep. */
        static Node grouped(TsQuery query) {
            if (query.kind() == Kind.LEXEME || query.size() > MAX_GROUPED_NODES) {
                return of(query);
            }
            Node right = grouped(query.right());
            return new Node(query, query.kind() == Kind.NOT ? List.of(right) : List.of(right, grouped(query.left())));
        }

        static Node of(TsQuery query) {
            TsQuery chain = query;
            List<Node> operands = new ArrayList<>();
            for (; isChain(query) && chain.kind() == query.kind(); chain = chain.left()) {
                operands.add(of(chain.right()));
            }
            if (isChain(query)) {
                operands.add(of(chain));
            } else if (query.kind() != Kind.LEXEME) {
                operands.add(of(query.right()));
                if (query.kind() == Kind.PHRASE) {
                    operands.add(of(query.left()));
                }
            }
            return new Node(query, operands);
        }

        /** Merges each AND and OR with the operands that have the same operator. */
        Node flattened(Runnable poll) {
            poll.run();
            List<Node> result = new ArrayList<>();
            for (Node operand : operands) {
                Node flat = operand.flattened(poll);
                result.addAll(isChain(source) && flat.source.kind() == source.kind() ? flat.operands : List.of(flat));
            }
            return new Node(source, result);
        }

        Node sorted(Runnable poll) {
            poll.run();
            List<Node> result = new ArrayList<>();
            for (Node operand : operands) {
                result.add(operand.sorted(poll));
            }
            if (isChain(source)) {
                Quicksort.sort(result, Comparator.naturalOrder(), poll);
            }
            return new Node(source, result);
        }

        @Override
        public int compareTo(Node other) {
            int order = other.source.kind().compareTo(source.kind());
            order = order != 0 ? order : Integer.compare(other.operands.size(), operands.size());
            for (int i = 0; order == 0 && i < operands.size(); i++) {
                order = operands.get(i).compareTo(other.operands.get(i));
            }
            if (order != 0 || source.kind() != Kind.LEXEME) {
                return order != 0 ? order : Integer.compare(other.source.distance(), source.distance());
            }
            return TsQueryType.compareLexemes(source.lexeme(), other.source.lexeme());
        }

        TsQuery toQuery() {
            if (source.kind() == Kind.LEXEME) {
                return source;
            }
            TsQuery result = operands.get(0).toQuery();
            if (source.kind() == Kind.NOT) {
                return TsQuery.not(result);
            }
            // The second operand joins first, and then the others from the last one on.
            for (int i = 1; i < operands.size(); i++) {
                Node left = operands.get(i == 1 ? 1 : operands.size() + 1 - i);
                result = TsQuery.of(source.kind(), left.toQuery(), result, source.distance());
            }
            return result;
        }
    }

    private final Runnable poll;
    private @Nullable Node root;

    public QueryRewriter(TsQuery query, Runnable poll) {
        this.poll = poll;
        this.root = query.isEmpty() ? null : Node.of(query);
        normalize();
    }

    private static boolean isChain(TsQuery query) {
        return query.kind() == Kind.AND || query.kind() == Kind.OR;
    }

    /** Restores the order that {@link #replace} needs. */
    public void normalize() {
        if (root != null) {
            root = root.flattened(poll).sorted(poll);
        }
    }

    /** Replaces each match of a target. An empty substitute removes it. */
    public void replace(TsQuery target, TsQuery substitute) {
        if (root != null && !target.isEmpty()) {
            root = replace(
                    root,
                    Node.of(target).flattened(poll).sorted(poll),
                    substitute.isEmpty() ? null : Node.grouped(substitute));
        }
    }

    private @Nullable Node replace(Node node, Node target, @Nullable Node substitute) {
        poll.run();
        if (node.compareTo(target) == 0) {
            return substitute;
        }
        List<Node> operands = new ArrayList<>(node.operands);
        Node inserted = null;
        if (isChain(node.source) && node.source.kind() == target.source.kind()) {
            List<Node> rest = new ArrayList<>();
            int found = 0;
            for (Node operand : operands) {
                if (found < target.operands.size() && operand.compareTo(target.operands.get(found)) == 0) {
                    found++;
                } else {
                    rest.add(operand);
                }
            }
            if (found == target.operands.size()) {
                operands = rest;
                if (substitute != null) {
                    inserted = substitute.sorted(poll);
                    operands.add(inserted);
                    Quicksort.sort(operands, Comparator.naturalOrder(), poll);
                }
            }
        }
        List<Node> result = new ArrayList<>();
        for (Node operand : operands) {
            @SuppressWarnings("ReferenceEquality")
            Node replaced = operand == inserted ? operand : replace(operand, target, substitute);
            if (replaced != null) {
                result.add(replaced);
            }
        }
        if (node.source.kind() == Kind.LEXEME || result.size() > (node.source.kind() == Kind.NOT ? 0 : 1)) {
            return new Node(node.source, result);
        }
        return result.isEmpty() ? null : result.get(0);
    }

    public TsQuery result() {
        return root == null ? TsQuery.EMPTY : root.toQuery();
    }
}
