package org.tarndb.parser.ast;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One or more identifiers joined by dots: {@code name}, {@code schema.name}, {@code schema.table.column}.
 *
 * @param signature what selects one overload of a routine: a parameter list in DDL, a {@link RoutineId}, or null
 */
public record QualifiedName(
        List<Identifier> parts, @Nullable Node signature, Position position) implements Node {
    /**
     * The comment before the last part of a called name that selects an overload.
     *
     * @param isHash whether the number is a hash of the signature, as in a dump. Only stored SQL gives an ID a meaning.
     */
    public record RoutineId(long id, boolean isHash, Position position) implements Node {
        @Override
        public String toString() {
            return "/* tarn:" + (isHash ? "overload " : "id ") + id + " */ ";
        }
    }

    public QualifiedName {
        parts = List.copyOf(parts);
        if (parts.isEmpty()) {
            throw new IllegalArgumentException("a qualified name must have at least one part");
        }
    }

    public QualifiedName(List<Identifier> parts, Position position) {
        this(parts, null, position);
    }

    public static QualifiedName of(Identifier identifier) {
        return new QualifiedName(List.of(identifier), identifier.position());
    }

    /** Returns the last part, which names the object itself. */
    public Identifier last() {
        return parts.get(parts.size() - 1);
    }

    /** Returns whether the name is unqualified. */
    public boolean isSimple() {
        return parts.size() == 1;
    }

    /** Returns all parts but the last, or null if the name is unqualified. */
    public @Nullable QualifiedName qualifier() {
        if (isSimple()) {
            return null;
        }
        return new QualifiedName(
                parts.size() == 2 ? List.of(parts.get(0)) : parts.subList(0, parts.size() - 1), position);
    }

    public List<String> texts() {
        String[] texts = new String[parts.size()];
        for (int i = 0; i < texts.length; i++) {
            texts[i] = parts.get(i).text();
        }
        return List.of(texts);
    }

    @Override
    public String toString() {
        return isSimple() ? last().text() : String.join(".", texts());
    }
}
