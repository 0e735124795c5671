package org.tarndb.storage.pattern;

import java.util.List;
import java.util.function.IntPredicate;

/** A node of a parsed regular expression. */
sealed interface RegexNode {
    /** The maximum of a quantifier such as {@code *}. */
    int UNBOUNDED = -1;

    /** The matches that an expression prefers (PostgreSQL manual, section 9.7.3.5). */
    enum Preference {
        NONE,
        LONGEST,
        SHORTEST
    }

    /** A test of a position in a text. */
    @FunctionalInterface
    interface Condition {
        boolean holdsAt(String text, int position);
    }

    /** One character out of a set. */
    record Characters(IntPredicate members) implements RegexNode {}

    /** A zero-width assertion, such as {@code ^}. */
    record Constraint(Condition condition) implements RegexNode {}

    /** A lookahead or lookbehind constraint. Its body has no groups, and no effect on preferences. */
    record Lookaround(RegexNode body, boolean behind, boolean negated) implements RegexNode {}

    /** A capturing group. */
    record Group(int number, RegexNode body) implements RegexNode {}

    record Sequence(List<RegexNode> items) implements RegexNode {}

    record Alternatives(List<RegexNode> branches) implements RegexNode {}

    /** A quantified atom. A fixed count has no {@code quantifier} preference. */
    record Repetition(RegexNode body, int min, int max, Preference quantifier) implements RegexNode {}

    default List<RegexNode> children() {
        if (this instanceof Sequence sequence) {
            return sequence.items();
        }
        if (this instanceof Alternatives alternatives) {
            return alternatives.branches();
        }
        if (this instanceof Group group) {
            return List.of(group.body());
        }
        return this instanceof Repetition repetition ? List.of(repetition.body()) : List.of();
    }

    private Preference ownPreference() {
        if (this instanceof Repetition repetition) {
            return repetition.quantifier();
        }
        return this instanceof Alternatives ? Preference.LONGEST : Preference.NONE;
    }

    /** Returns the preference of the first quantifier or alternation. */
    default Preference preference() {
        Preference preference = ownPreference();
        for (RegexNode child : children()) {
            preference = preference == Preference.NONE ? child.preference() : preference;
        }
        return preference;
    }

    /** Returns whether any part of the expression has a preference. */
    default boolean contains(Preference preference) {
        return ownPreference() == preference || children().stream().anyMatch(child -> child.contains(preference));
    }

    default boolean hasGroups() {
        return this instanceof Group || children().stream().anyMatch(RegexNode::hasGroups);
    }
}
