package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.index.DistanceClass;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.pattern.LazyPattern;
import org.tarndb.storage.type.TimeZones;

/**
 * The part of an index definition that determines the index's contents.
 *
 * @param columns the key parts
 * @param unique whether {@linkplain IndexEntries#conflict conflicting} keys are rejected
 * @param nullsDistinct whether keys that contain a NULL are exempt from uniqueness (NULLS DISTINCT in ISO/IEC
 *     9075-2:2023)
 * @param included the ordinals of non-key columns that are stored for index-only scans
 * @param condition the predicate of a partial index, or null to index all rows
 * @param uses the objects and columns that the key expressions and the predicate refer to, as in {@link StoredSql}
 * @param deferral whether a transaction's write set may hold duplicate keys for a time. A version never does.
 * @param primary whether the index is a deferrable primary key. Its table has row IDs, because row keys cannot repeat.
 * @param fill null unless an expression calls a stored function
 * @param using null for a plain B-tree without storage parameters
 */
public record IndexShape(
        @Stored(1) List<IndexColumn> columns,
        @Stored(2) boolean unique,
        @Stored(3) boolean nullsDistinct,
        @Stored(4) List<Integer> included,
        @Stored(value = 11, nullable = true) @Nullable StoredSql condition,
        @Stored(6) List<ObjectAddress> uses,
        @Stored(7) Deferral deferral,
        @Stored(8) boolean primary,
        @Stored(value = 12, nullable = true) @Nullable IndexFill fill,
        @Stored(value = 10, nullable = true) @Nullable Using using) {

    public static final String OVERLAPS = "&&";
    public static final String DIFFERS = "<>";

    /** A quoted or unquoted name before a parenthesis, also in a string, for the reason of {@link StoredSql#hasWord}. */
    private static final LazyPattern CALL =
            new LazyPattern("(?:\"([^\"\\n]++)\"|(?<![\\w\\P{ASCII}])([\\w\\P{ASCII}]++))\\s*+\\(");

    /** The start of any call that takes a time zone. */
    private static final List<String> ZONED_CALLS =
            List.of("at time zone", "timezone", "date_trunc", "date_add", "date_subtract");

    /** In a string, a word that may name a region. */
    private static final LazyPattern WORD = new LazyPattern("[A-Za-z][\\w/+-]{2,}");

    /** In the body of a routine, a conversion to another zone than UTC, or else a word that may name a region. */
    private static final LazyPattern ZONE_IN_BODY =
            new LazyPattern("(?i)\\b(?:at\\s+time\\s+zone|timezone\\s*\\()\\s*+(?!'utc')|\\b(\\w++(?:/[\\w-]++)++)");

    /**
     * The declared method of an index.
     *
     * @param inverted whether the index has an entry for each key that its operator classes derive from a row.
     *     Otherwise it is ordered by its columns, whatever the method.
     * @param parameters the storage parameters as {@code name=value}, which have no effect
     * @param operators the operators of an exclusion constraint as declared, or none. See {@link #partAt(List, int)}
     *     for the order of the key parts.
     * @param centroids a result of {@link DistanceClass#train}, or empty. Only a REINDEX changes it.
     * @param excludesDifferences derived; it keeps a release without {@link #DIFFERS} from opening the database
     * @param admitsOverlaps derived; it does the same for a release that cannot combine that with {@link #OVERLAPS}
     */
    public record Using(
            @Stored(1) IndexMethod method,
            @Stored(2) boolean inverted,
            @Stored(3) List<String> parameters,
            @Stored(40) List<String> operators,
            @Stored(41) String centroids,
            @Stored(42) boolean excludesDifferences,
            @Stored(43) boolean admitsOverlaps) {
        Using(IndexMethod method, boolean inverted, List<String> parameters, List<String> operators, String centroids) {
            this(method, inverted, parameters, operators, centroids, false, false);
        }

        public Using {
            excludesDifferences = operators.contains(DIFFERS);
            admitsOverlaps = excludesDifferences && operators.contains(OVERLAPS);
            parameters = List.copyOf(parameters);
            operators = List.copyOf(operators);
        }
    }

    public IndexShape {
        columns = List.copyOf(columns);
        included = List.copyOf(included);
        uses = ObjectAddress.distinct(uses);
    }

    /** Creates a shape that is not deferrable. */
    public IndexShape(
            List<IndexColumn> columns,
            boolean unique,
            boolean nullsDistinct,
            List<Integer> included,
            @Nullable StoredSql condition,
            List<ObjectAddress> uses) {
        this(columns, unique, nullsDistinct, included, condition, uses, Deferral.NOT_DEFERRABLE, false, null, null);
    }

    /** Creates a shape with NULLS DISTINCT, no included columns and no predicate. */
    public IndexShape(List<IndexColumn> columns, boolean unique) {
        this(columns, unique, true, List.of(), null, List.of());
    }

    public IndexShape withUnique(boolean isUnique) {
        return new IndexShape(
                columns, isUnique, nullsDistinct, included, condition, uses, deferral, primary, fill, using);
    }

    public IndexShape withDeferral(Deferral changed, boolean isPrimary) {
        return new IndexShape(
                columns, unique, nullsDistinct, included, condition, uses, changed, isPrimary, fill, using);
    }

    public IndexShape withNullsDistinct(boolean distinct) {
        return new IndexShape(columns, unique, distinct, included, condition, uses, deferral, primary, fill, using);
    }

    public IndexShape withIncluded(List<Integer> ordinals) {
        return new IndexShape(
                columns, unique, nullsDistinct, ordinals, condition, uses, deferral, primary, fill, using);
    }

    public IndexShape withPredicate(@Nullable StoredSql sql) {
        return new IndexShape(columns, unique, nullsDistinct, included, sql, uses, deferral, primary, fill, using);
    }

    public IndexShape withFill(@Nullable IndexFill changed) {
        return new IndexShape(
                columns, unique, nullsDistinct, included, condition, uses, deferral, primary, changed, using);
    }

    public IndexShape withUses(List<ObjectAddress> addresses) {
        return new IndexShape(
                columns, unique, nullsDistinct, included, condition, addresses, deferral, primary, fill, using);
    }

    public IndexShape withMethod(IndexMethod method, boolean inverted, List<String> parameters) {
        return with(new Using(method, inverted, parameters, operators(), centroids()));
    }

    /** Returns the shape of an exclusion constraint with these key parts, given its operators as declared. */
    public IndexShape asExclusion(List<String> operators) {
        return with(new Using(method(), isInverted(), parameters(), operators, ""))
                .withUnique(true);
    }

    public IndexShape withCentroids(String centroids) {
        return with(new Using(method(), isInverted(), parameters(), operators(), centroids));
    }

    public String centroids() {
        return using == null ? "" : using.centroids;
    }

    private IndexShape with(Using declared) {
        Using changed =
                declared.method == IndexMethod.BTREE && declared.parameters.isEmpty() && declared.operators.isEmpty()
                        ? null
                        : declared;
        return new IndexShape(
                columns, unique, nullsDistinct, included, condition, uses, deferral, primary, fill, changed);
    }

    public List<String> operators() {
        return using == null ? List.of() : using.operators;
    }

    public boolean isExclusion() {
        return unique && using != null && !using.operators.isEmpty();
    }

    /** Returns whether this is a unique index in the sense of SQL, which an exclusion constraint is not. */
    public boolean isKey() {
        return unique && !isExclusion();
    }

    /** Returns whether the last key part is a range that must not overlap another one with the same prefix. */
    public boolean excludesOverlaps() {
        return isExclusion() && operators().contains(OVERLAPS);
    }

    /** Returns whether keys conflict only if they differ in the last key part. */
    public boolean excludesDifferences() {
        return isExclusion() && operators().contains(DIFFERS);
    }

    /** Returns whether unequal keys can conflict, because the last key part has another operator than equality. */
    public boolean hasUnequalConflicts() {
        return excludesOverlaps() || excludesDifferences();
    }

    /** Returns the key part that was declared at a zero-based position. */
    public int partAt(int position) {
        return partAt(operators(), position);
    }

    /** Returns the key part of an operator. The operands of equality come first, then that of overlap, then the other. */
    public static int partAt(List<String> operators, int position) {
        int range = operators.indexOf(OVERLAPS);
        int differing = operators.indexOf(DIFFERS);
        if (position == differing || position == range) {
            return operators.size() - (position == range && differing >= 0 ? 2 : 1);
        }
        return position - (range >= 0 && range < position ? 1 : 0) - (differing >= 0 && differing < position ? 1 : 0);
    }

    /** Returns the key parts in the order of their declaration. */
    public List<IndexColumn> declaredColumns() {
        return hasUnequalConflicts()
                ? IntStream.range(0, columns.size())
                        .mapToObj(i -> columns.get(partAt(i)))
                        .toList()
                : columns;
    }

    public IndexMethod method() {
        return using == null ? IndexMethod.BTREE : using.method;
    }

    public boolean isInverted() {
        return using != null && using.inverted;
    }

    public List<String> parameters() {
        return using == null ? List.of() : using.parameters;
    }

    /** Returns the ordinals of the key parts that are columns, followed by those of the included columns. */
    public List<Integer> ordinals() {
        List<Integer> ordinals = new ArrayList<>(columns.size() + included.size());
        for (IndexColumn column : columns) {
            if (!column.isExpression()) {
                ordinals.add(column.ordinal());
            }
        }
        ordinals.addAll(included);
        return ordinals;
    }

    /** Returns whether the index has a key expression or a predicate. */
    public boolean isComputed() {
        return condition != null || hasKeyExpression();
    }

    boolean hasKeyExpression() {
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).isExpression()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the SQL text of the key expressions and the predicate. */
    public List<String> expressions() {
        return Stream.concat(
                        columns.stream().flatMap(column -> Stream.ofNullable(column.expression())),
                        Stream.ofNullable(predicate()))
                .toList();
    }

    /** Returns the text of the predicate, or null. */
    public @Nullable String predicate() {
        return condition == null ? null : condition.text();
    }

    IndexShape resolve(NameSource names) {
        return withParts(column -> column.resolve(names)).withExpressions(sql -> sql.resolve(names));
    }

    /** Returns a copy whose fill, if it has one, is computed anew under another ID. */
    public IndexShape withFill(long id, boolean pending) {
        return fill == null ? this : withFill(fill.with(id, pending, TimeZones.rulesVersion()));
    }

    /** Returns false if {@link IndexEntries#dependsOnZoneRules} certainly does. Compiles nothing. */
    public boolean mayNameZone() {
        return fill == null
                && isComputed()
                && (expressions().stream()
                                .map(sql -> sql.toLowerCase(Locale.ROOT))
                                .anyMatch(sql -> ZONED_CALLS.stream().anyMatch(sql::contains))
                        || hasZonedLiteral());
    }

    /** Returns whether an expression seems to have a literal such as {@code '2030-06-01 12:00 Europe/Berlin'}. */
    boolean hasZonedLiteral() {
        return expressions().stream()
                .filter(sql -> sql.contains("'"))
                .flatMap(sql -> ComputedKey.compiler().strings(sql).stream())
                .filter(literal -> literal.chars().anyMatch(c -> c >= '0' && c <= '9'))
                .flatMap(literal -> WORD.matcher(literal).results())
                .anyMatch(word -> TimeZones.isRegion(word.group()));
    }

    /** Returns whether the fill holds results of functions that seem to use a region, under other rules than today's. */
    public boolean hasOutdatedFill(Catalog catalog) {
        return fill != null
                && !fill.zoneRules().equals(TimeZones.rulesVersion())
                && Stream.concat(
                                expressions().stream(),
                                routines(catalog).stream()
                                        .map(routine -> routine.body().text() + " "
                                                + routine.attributes().settings()))
                        .flatMap(sql -> ZONE_IN_BODY.matcher(sql).results())
                        .anyMatch(match -> match.group(1) == null || TimeZones.isRegion(match.group(1)));
    }

    /** Returns the stored routines that the expressions may call, directly or not. */
    public Set<RoutineDef> routines(Catalog catalog) {
        Set<RoutineDef> found = new LinkedHashSet<>();
        if (fill != null) {
            addRoutines(catalog, uses, fill.settings().getOrDefault("search_path", ""), found);
        }
        return found;
    }

    private static void addRoutines(Catalog catalog, List<ObjectAddress> used, String path, Set<RoutineDef> found) {
        for (ObjectAddress address : used) {
            if (catalog.object(address.id()) instanceof RoutineDef routine && found.add(routine)) {
                addRoutines(catalog, routine.uses(), path, found);
                if (routine.form() == RoutineDef.Form.STRING) {
                    addRoutines(catalog, mentionedBy(routine, path, catalog), path, found);
                }
            }
        }
    }

    /** Returns every overload that a quoted body seems to call, because such a body has no dependencies. */
    private static List<ObjectAddress> mentionedBy(RoutineDef caller, String path, Catalog catalog) {
        String body = caller.body().text();
        String schemas = String.join(
                " ",
                body,
                path,
                caller.name().schema(),
                caller.attributes().settings().toString());
        return CALL.matcher(body)
                .results()
                .map(call ->
                        call.group(1) != null ? call.group(1) : call.group(2).toLowerCase(Locale.ROOT))
                .distinct()
                .flatMap(name -> catalog.schemas().stream()
                        .flatMap(schema -> catalog.routines(new ObjectName(schema, name)).stream()))
                .filter(routine -> StoredSql.hasWord(schemas, routine.name().schema(), true))
                .map(ObjectAddress::of)
                .toList();
    }

    /** Returns a copy with the key expressions and the predicate replaced. */
    public IndexShape withExpressions(UnaryOperator<StoredSql> mapper) {
        return new IndexShape(
                columns.stream()
                        .map(column ->
                                column.sql() == null ? column : column.withExpression(mapper.apply(column.sql())))
                        .toList(),
                unique,
                nullsDistinct,
                included,
                condition == null ? null : mapper.apply(condition),
                uses,
                deferral,
                primary,
                fill,
                using);
    }

    /** Returns whether the index can name another object in an expression or as the collation of a key part. */
    boolean hasNames() {
        return isComputed() || !uses.isEmpty();
    }

    public IndexShape withParts(UnaryOperator<IndexColumn> mapper) {
        List<IndexColumn> mapped = new ArrayList<>(columns);
        mapped.replaceAll(mapper);
        return withColumns(List.copyOf(mapped));
    }

    private IndexShape withColumns(List<IndexColumn> changed) {
        return new IndexShape(
                changed, unique, nullsDistinct, included, condition, uses, deferral, primary, fill, using);
    }

    /** Returns a copy with the column ordinals remapped, as needed after a column is dropped. */
    public IndexShape withOrdinals(UnaryOperator<Integer> mapper) {
        return new IndexShape(
                columns.stream()
                        .map(column ->
                                column.isExpression() ? column : column.withOrdinal(mapper.apply(column.ordinal())))
                        .toList(),
                unique,
                nullsDistinct,
                included.stream().map(mapper).toList(),
                condition,
                uses,
                deferral,
                primary,
                fill,
                using);
    }

    /** Returns a copy with the {@linkplain IndexColumn#tuning tuning} of a key part replaced. */
    public IndexShape withTuning(int part, List<String> tuning) {
        List<IndexColumn> changed = new ArrayList<>(columns);
        changed.set(part, columns.get(part).withTuning(tuning));
        return withColumns(changed);
    }
}
