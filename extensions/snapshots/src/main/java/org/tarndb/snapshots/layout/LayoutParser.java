package org.tarndb.snapshots.layout;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The parser for the {@code partition_by} and {@code sort_by} options. Syntax errors raise INVALID_PARAMETER_VALUE. */
final class LayoutParser {
    private static final Set<String> WITH_NUMBER = Set.of("bucket", "truncate");
    private static final Set<String> WITHOUT_NUMBER = Set.of("identity", "year", "month", "day", "hour");

    private LayoutParser() {}

    static List<PartitionTerm> partitionTerms(@Nullable String text) {
        List<PartitionTerm> terms = new ArrayList<>();
        if (text != null && !text.isBlank()) {
            Tokenizer tokens = new Tokenizer(LayoutOptions.PARTITION_BY, text);
            do {
                terms.add(partitionTerm(tokens));
            } while (hasNext(tokens));
        }
        return terms;
    }

    private static boolean hasNext(Tokenizer tokens) {
        if (tokens.atEnd()) {
            return false;
        }
        tokens.require(",");
        return true;
    }

    private static PartitionTerm partitionTerm(Tokenizer tokens) {
        String function = tokens.acceptFunction();
        if (function == null) {
            return new PartitionTerm("identity", tokens.requireName());
        }
        boolean hasNumber = WITH_NUMBER.contains(function);
        if (!hasNumber && !WITHOUT_NUMBER.contains(function)) {
            throw tokens.invalid("unknown transform \"" + function + "\"")
                    .withHint("Valid transforms are identity, bucket, truncate, year, month, day and hour.");
        }
        tokens.require("(");
        String transform = function;
        if (hasNumber) {
            transform += "[" + tokens.requirePositive() + "]";
            tokens.require(",");
        }
        String column = tokens.requireName();
        tokens.require(")");
        return new PartitionTerm(transform, column);
    }

    static List<SortTerm> sortTerms(@Nullable String text) {
        List<SortTerm> terms = new ArrayList<>();
        if (text != null && !text.isBlank()) {
            Tokenizer tokens = new Tokenizer(LayoutOptions.SORT_BY, text);
            do {
                terms.add(sortTerm(tokens));
            } while (hasNext(tokens));
        }
        return terms;
    }

    /** Parses a sort term. As in ORDER BY, NULL sorts above all values by default. */
    private static SortTerm sortTerm(Tokenizer tokens) {
        String column = tokens.requireName();
        boolean descending = tokens.accept("DESC");
        if (!descending) {
            tokens.accept("ASC");
        }
        boolean nullsFirst = descending;
        if (tokens.accept("NULLS")) {
            nullsFirst = tokens.accept("FIRST");
            if (!nullsFirst) {
                tokens.require("LAST");
            }
        }
        return new SortTerm(column, descending, nullsFirst);
    }
}
