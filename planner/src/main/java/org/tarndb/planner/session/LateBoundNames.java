package org.tarndb.planner.session;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Lists;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.job.StatementJob;

/**
 * The names that a statement may look up while it runs: each word in its routines and in the literals of
 * {@code nextval}. No lock protects their meaning, so a stage checks after each round that all its rows have used the
 * same one. Computed names are not covered. Not thread-safe.
 */
final class LateBoundNames {
    private static final Pattern WORD = Pattern.compile("(?U)[\\w$]+|\"(?=([^\"]+)\")");
    private static final Pattern SEQUENCE = Pattern.compile("(?i)nextval\\s*\\(\\s*'([^']*)'");

    /** A qualified name whose parts {@link #wordsOf} returns. {@code nextval} also accepts others, such as a-b. */
    private static final Pattern PLAIN_NAME = Pattern.compile(
            "P(?:\\.P)*".replace("P", "(?-i:[a-zA-Z_\\p{Ll}\\p{Lo}][\\w$\\p{Ll}\\p{Lo}]*|\"[^\"']+\")"));

    /** A call of {@code nextval} whose argument is not a literal with a plain name and optional casts. */
    private static final Pattern COMPUTED_SEQUENCE =
            Pattern.compile("(?i)nextval\"?\\s*\\(\\s*+(?!'" + PLAIN_NAME + "'\\s*(::\\s*\\w+\\s*)*\\))");

    private final SearchPath path;
    private final Set<String> names = new HashSet<>();
    private final Set<RoutineDef> routines = new HashSet<>();
    private boolean mayChangePath;
    private boolean computesSequence;
    private Catalog checked;

    /** Starts with the names in a statement's text. The first check compares their meaning with that in a catalog. */
    LateBoundNames(String sql, SearchPath path, Catalog committed) {
        SEQUENCE.matcher(sql).results().forEach(call -> names.addAll(wordsOf(call.group(1))));
        this.path = path;
        this.checked = committed;
    }

    /** Adds the names in a routine. Returns false if it has been added before. */
    boolean add(RoutineDef routine) {
        if (!routines.add(routine)) {
            return false;
        }
        addCode(routine.body());
        for (RoutineDef.Parameter parameter : routine.parameters()) {
            StoredSql defaultValue = parameter.value().expression();
            if (defaultValue != null) { // The plan lacks the defaults of calls in other routines.
                addCode(defaultValue);
                computesSequence |= defaultValue.callsRoutines();
            }
        }
        if (!mayChangePath && (routine.attributes().changesSession() || names.contains("search_path"))) {
            mayChangePath = true;
            routines.retainAll(Set.of(routine)); // The names in the others can now refer to more objects.
        }
        return true;
    }

    private void addCode(StoredSql code) {
        names.addAll(wordsOf(code.text()));
        computesSequence |= COMPUTED_SEQUENCE.matcher(code.text()).find();
    }

    /** Returns the objects to which a name may refer, with or without the name of their schema. */
    Stream<SchemaObject> find(String name, Catalog catalog) {
        return catalog.objectsWithName(name).stream()
                .filter(object -> mayChangePath
                        || names.contains(object.name().schema())
                        || path.includes(object.name().schema()));
    }

    /**
     * Returns the sequences from which the statement may draw values, or null if they are unknown.
     *
     * @param arguments the names that the plan passes to {@code nextval}, including those in defaults and views
     */
    @Nullable
    List<SchemaObject> sequences(List<Expr> arguments, Catalog catalog, EvaluationContext context) {
        if (computesSequence || !Lists.allMatch(arguments, LateBoundNames::isConstant)) {
            return null;
        }
        Set<String> words = new HashSet<>(names);
        try {
            for (Expr argument : arguments) {
                String name = String.valueOf(ExprCompiler.compile(argument).value(context));
                if (!PLAIN_NAME.matcher(name).matches()) {
                    return null;
                }
                words.addAll(wordsOf(name));
            }
        } catch (TarnException e) {
            return null; // The statement reports the error if a row reaches the call.
        }
        return words.stream()
                .flatMap(name -> catalog.objectsWithName(name).stream())
                .filter(SequenceDef.class::isInstance)
                .toList();
    }

    private static boolean isConstant(Expr expr) {
        return !Exprs.isVolatile(expr)
                && !Exprs.contains(
                        expr,
                        part -> part instanceof ColumnRef
                                || part instanceof CorrelationRef
                                || part instanceof Subquery
                                || Exprs.isStoredCall(part));
    }

    /** Returns the words of a text, folded like identifiers. */
    static Set<String> wordsOf(String text) {
        Set<String> words = new HashSet<>();
        for (Matcher word = WORD.matcher(text); word.find(); ) {
            words.add(word.group(1) != null ? word.group(1) : word.group().toLowerCase(Locale.ROOT));
        }
        return words;
    }

    /** Throws MIGRATION_CONFLICT if another transaction has changed the meaning of one of the names. */
    void requireUnchanged(Catalog committed) {
        if (committed == checked) {
            return;
        }
        for (String name : names) {
            if (!meaning(name, checked).equals(meaning(name, committed))) {
                throw new TarnException(
                                ErrorCode.MIGRATION_CONFLICT,
                                "definition of \"" + name + "\" changed during a backfill")
                        .withHint("Retry the transaction.");
            }
        }
        checked = committed;
    }

    private Set<String> meaning(String name, Catalog catalog) {
        return find(name, catalog)
                .filter(object -> !object.name().isTemporary())
                .map(StatementJob::definitionOf)
                .collect(Collectors.toSet());
    }
}
