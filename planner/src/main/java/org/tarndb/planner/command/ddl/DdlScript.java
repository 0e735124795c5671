package org.tarndb.planner.command.ddl;

import static org.tarndb.parser.Identifiers.quote;
import static org.tarndb.parser.print.SqlPrinter.quoteLiteral;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.planner.catalog.LargeObjectTables;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.command.ddl.Definition.Kind;
import org.tarndb.planner.constraint.CheckProofs;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.Dependency;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.sequence.Sequences;

/** The statements that recreate a set of objects, in an order that the catalog's dependency graph determines. */
public final class DdlScript {
    /** The groups of statements that follow the CREATE statements, in the order of a dump. */
    enum Section {
        OWNED_BY,
        DEFERRED,
        OPTIONS,
        ROWS,
        POSITIONS,
        SECURITY
    }

    /** Refreshes views, and tries a view that reads an unpopulated one again later. Its query may fail on newer rows. */
    private static final String REFRESH = """
            DECLARE
                pending text[] := ARRAY[%s];
                name text;
            BEGIN
                FOR attempt IN REVERSE pg_catalog.cardinality(pending)..1 LOOP
                    FOREACH name IN ARRAY pending LOOP
                        BEGIN
                            EXECUTE 'REFRESH MATERIALIZED VIEW ' || name;
                            pending := pg_catalog.array_remove(pending, name);
                        EXCEPTION WHEN object_not_in_prerequisite_state THEN
                            IF attempt = 1 THEN RAISE WARNING '%% is not populated: %%', name, sqlerrm; END IF;
                        WHEN insufficient_resources OR system_error THEN
                            RAISE;
                        WHEN OTHERS THEN
                            pending := pg_catalog.array_remove(pending, name);
                            RAISE WARNING '%% is not populated: %%', name, sqlerrm;
                        END;
                    END LOOP;
                END LOOP;
            END""";

    /** Adds a constraint that is valid in the catalog, although the rows may not satisfy it now. */
    private static final String ADD_CONSTRAINT = """
            BEGIN
                %s;
            EXCEPTION WHEN OTHERS THEN
                %s NOT VALID;
                RAISE WARNING 'added a constraint as NOT VALID: %%', sqlerrm;
            END""";

    final Catalog catalog;
    final DdlGenerator ddl;
    /** The source of sequence positions, or null if the script has no data. */
    final @Nullable Sequences sequences;

    private final Set<SchemaObject> objects;
    private final Map<Long, List<String>> creates = new HashMap<>();
    /** The parts that have statements of their own, so that their dependencies do not delay their object. */
    private final Set<ObjectAddress> separate = new HashSet<>();

    /** The remaining dependencies of the objects that are first created in an incomplete form, by object ID. */
    private final Map<Long, List<ObjectAddress>> initialUses = new HashMap<>();

    private final List<String> replacements = new ArrayList<>();

    private final Map<Section, List<String>> sections = new EnumMap<>(Section.class);
    private final SortedMap<Long, String> activeKeys = new TreeMap<>();
    private final SortedMap<Long, String> buildingKeys = new TreeMap<>();

    /** The indexes in partition trees. They must exist first, so that ATTACH PARTITION adopts them. */
    private final SortedMap<Long, String> partitionIndexes = new TreeMap<>();

    private final List<String> attachments = new ArrayList<>();

    /** The other constraints in partition trees, by the negated depth of their table. */
    private final SortedMap<Integer, List<String>> partitionKeys = new TreeMap<>();

    private final List<String> triggers = new ArrayList<>();
    private final List<String> policies = new ArrayList<>();
    private final List<String> alterations = new ArrayList<>();

    /** The materialized views to refresh, each after those that it reads other than through a quoted routine body. */
    private final List<String> refreshes = new ArrayList<>();

    private final List<String> statements = new ArrayList<>();

    /** The subject of each statement. Two objects can have equal statements while they exchange their names. */
    private final IdentityHashMap<String, Definition> definitions = new IdentityHashMap<>();

    /** Selects the tables and domains whose defaults and constraints get statements of their own. */
    private final Predicate<SchemaObject> isItemized;

    /** The object whose handler is adding statements. */
    private ObjectAddress dumped = ObjectAddress.DATABASE;

    private DdlScript(DdlGenerator ddl, Stream<SchemaObject> objects, @Nullable Sequences sequences) {
        this(ddl, objects, sequences, object -> false);
    }

    private DdlScript(
            DdlGenerator ddl,
            Stream<SchemaObject> objects,
            @Nullable Sequences sequences,
            Predicate<SchemaObject> isItemized) {
        this.isItemized = isItemized;
        this.catalog = ddl.catalog;
        this.ddl = ddl;
        this.sequences = sequences;
        this.objects = new LinkedHashSet<>(sorted(objects));
        for (SchemaObject object : this.objects) {
            dumped = ObjectAddress.of(object);
            ObjectHandler.of(object).dump(object, this);
        }
        this.objects.forEach(object -> TriggerCommands.dump(object, this));
    }

    /** Sorts by kind and name, so that the script does not depend on the order of creation. */
    private static List<SchemaObject> sorted(Stream<SchemaObject> objects) {
        return objects.sorted(Comparator.comparing((SchemaObject object) -> object.kind() != ObjectKind.EXTENSION)
                        .thenComparing(object -> object.kind().hasRows())
                        .thenComparing(object -> object.kind() == ObjectKind.SEQUENCE)
                        .thenComparing(SchemaObject::kind)
                        .thenComparing(DdlGenerator::name))
                .toList();
    }

    /** Returns the script for a table or view, with its sequences, indexes, constraints and comments. */
    public static List<String> ofRelation(DdlGenerator ddl, SchemaObject relation) {
        DdlScript script = new DdlScript(ddl, withSequences(ddl.catalog, List.of(relation)), null);
        script.addContent(Section.OWNED_BY, Section.DEFERRED);
        script.addComments(false);
        script.addSection(Section.OPTIONS);
        script.addSection(Section.SECURITY);
        script.statements.addAll(script.policies);
        return script.statements;
    }

    private static Stream<SchemaObject> withSequences(Catalog catalog, List<SchemaObject> relations) {
        return Stream.concat(
                relations.stream().map(relation -> catalog.containerOf(ObjectAddress.of(relation))),
                relations.stream().flatMap(relation -> catalog.sequencesOf(relation).stream()));
    }

    /** Behaves like {@link #ofDatabase} for some tables or views, but omits everything that they merely depend on. */
    public static List<String> ofRelations(DdlGenerator ddl, List<SchemaObject> relations, Sequences sequences) {
        DdlScript script = new DdlScript(ddl, withSequences(ddl.catalog, relations), sequences);
        script.addContent(Section.values());
        script.addComments(false);
        script.statements.addAll(AccessScript.ofObjects(ddl.catalog, script.objects));
        script.statements.addAll(script.policies);
        script.addRefreshes();
        return script.statements;
    }

    /** Returns the script for the roles and for the definitions of the databases other than the main one. */
    public static List<String> ofServer(Catalog catalog) {
        return AccessScript.ofServer(catalog);
    }

    /**
     * Returns the statements for all permanent objects in schemas, and for the schemas, in the order of a dump.
     *
     * @param isItemized selects the tables and domains whose defaults and constraints get statements of their own
     */
    public static List<Definition> definitions(DdlGenerator ddl, Predicate<SchemaObject> isItemized) {
        Catalog catalog = ddl.catalog;
        DdlScript script = new DdlScript(ddl, permanentObjects(catalog), null, isItemized);
        List<ObjectAddress> owned = new ArrayList<>();
        for (String schema : catalog.schemas()) {
            if (!SearchPath.isTemporary(schema) && !schema.equals(Catalog.PG_TOAST)) {
                owned.add(ObjectAddress.schema(schema));
                script.statements.add(
                        script.about(ObjectAddress.schema(schema), Kind.CREATE, "CREATE SCHEMA " + quote(schema)));
            }
        }
        script.addContent(Section.values());
        script.addComments(true);
        script.statements.addAll(script.policies);
        script.objects.forEach(object -> owned.add(ObjectAddress.of(object)));
        for (ObjectAddress address : owned) {
            AccessScript.of(catalog, address)
                    .forEach(statement -> script.statements.add(script.about(address, Kind.ACCESS, statement)));
        }
        return Lists.map(script.statements, statement -> Objects.requireNonNull(script.definitions.get(statement)));
    }

    /** Returns the statements that {@link #definitions} omits: roles, default privileges, publications and settings. */
    public static List<String> ofSettings(Catalog catalog) {
        DdlScript script = new DdlScript(new DdlGenerator(catalog), Stream.empty(), null);
        script.statements.addAll(AccessScript.withoutObjects(catalog));
        script.addPublicationsAndProperties();
        return script.statements;
    }

    private static Stream<SchemaObject> permanentObjects(Catalog catalog) {
        return catalog.objects().stream()
                .filter(object -> !object.name().isTemporary() && !LargeObjectTables.includes(object));
    }

    /** Records the subject of a statement, and returns the statement. */
    private String about(ObjectAddress subject, Kind kind, String statement) {
        definitions.putIfAbsent(statement, new Definition(subject, kind, statement));
        return statement;
    }

    boolean isItemized(SchemaObject object) {
        return (object.kind() == ObjectKind.TABLE || object instanceof DomainDef) && isItemized.test(object);
    }

    /** Returns the script for all permanent objects. A COPY statement marks the place of each table's rows. */
    public static List<String> ofDatabase(DdlGenerator ddl, Sequences sequences) {
        Catalog catalog = ddl.catalog;
        DdlScript script = new DdlScript(ddl, permanentObjects(catalog), sequences);
        if (catalog.collation().hasLocale()) {
            script.statements.add("SET DATABASE ICU_LOCALE "
                    + quoteLiteral(catalog.collation().locale()));
        }
        if (script.objects.stream().anyMatch(object -> object.kind().isRoutine())) {
            script.statements.add("SET check_function_bodies = off"); // A quoted body may use any later object.
        }
        for (String schema : catalog.schemas()) {
            if (!schema.equals(Catalog.DEFAULT_SCHEMA)
                    && !SearchPath.isTemporary(schema)
                    && !schema.equals(Catalog.PG_TOAST)) {
                script.statements.add("CREATE SCHEMA " + quote(schema));
            }
        }
        if (!catalog.hasSchema(Catalog.DEFAULT_SCHEMA)) {
            script.statements.add("DROP SCHEMA IF EXISTS " + Catalog.DEFAULT_SCHEMA);
        }
        // Checks and materialized views can depend on these defaults.
        Map<String, String> defaults = new TreeMap<>(catalog.access().database().settings());
        defaults.keySet().removeIf(name -> !Set.of("timezone", "datestyle").contains(name.toLowerCase(Locale.ROOT)));
        defaults.forEach((name, value) -> script.statements.add("SET " + name + " = " + quoteLiteral(value)));
        List<String> path = searchPath(catalog);
        if (!path.isEmpty() && !path.equals(List.of(Catalog.DEFAULT_SCHEMA))) {
            script.statements.add("SET search_path = " + String.join(", ", path));
        }
        script.addContent(Section.values());
        script.addComments(true);
        script.statements.addAll(AccessScript.of(catalog));
        if (LargeObjectTables.existIn(catalog)) {
            script.statements.add("COPY pg_catalog.pg_largeobject FROM stdin");
        }
        script.statements.addAll(script.policies);
        script.addRefreshes(); // They need the privileges of the owners.
        script.addPublicationsAndProperties();
        return script.statements;
    }

    /** Returns the quoted schemas that the statements of a dump need in the search path. */
    public static List<String> searchPath(Catalog catalog) {
        // Quoted bodies rely on the database's path, and stored SQL does not qualify the operators of extensions.
        String setting = catalog.access().database().settings().getOrDefault("search_path", "\"$user\"") + ", "
                + Catalog.DEFAULT_SCHEMA;
        return Stream.concat(
                        Objects.requireNonNullElse(Identifiers.split(setting, ','), List.<String>of()).stream(),
                        catalog.extensions().stream()
                                .map(extension -> extension.name().schema())
                                .sorted())
                .distinct()
                .filter(schema -> catalog.hasSchema(schema) && !Catalog.isSystemSchema(schema))
                .map(schema -> quote(schema))
                .toList();
    }

    private void addPublicationsAndProperties() {
        catalog.publications().values().forEach(this::addPublication);
        statements.addAll(PublicationCommands.dump(catalog));
        // Properties come last, so that loading does not retain history.
        for (DatabaseProperty property : DatabaseProperty.values()) {
            String value = catalog.withoutArchive().property(property);
            if (value != null && property != DatabaseProperty.ICU_LOCALE) {
                statements.add("SET DATABASE " + property.name() + " " + quoteLiteral(value));
            }
        }
    }

    /** Adds a statement that creates an object. It follows those of the objects that the object depends on. */
    void create(SchemaObject object, String statement) {
        creates.computeIfAbsent(object.id(), unused -> new ArrayList<>())
                .add(about(ObjectAddress.of(object), Kind.CREATE, statement));
    }

    void add(Section section, String statement) {
        sections.computeIfAbsent(section, unused -> new ArrayList<>())
                .add(about(dumped, section == Section.ROWS ? Kind.ROWS : Kind.OTHER, statement));
    }

    /**
     * Returns whether an expression must be added after its object. That is harmless for a table, but a domain cannot
     * get a check once an array of it is stored, so only a real cycle counts.
     */
    boolean mayCloseCycle(SchemaObject object, StoredSql sql) {
        Set<Long> visited = new HashSet<>();
        return isItemized(object)
                || sql.uses().stream()
                        .anyMatch(used ->
                                object.kind().isRelation() && !used.kind().isRoutine()
                                        ? used.kind().isRelation()
                                        : reaches(used, object, visited));
    }

    private boolean reaches(ObjectAddress from, SchemaObject target, Set<Long> visited) {
        SchemaObject object = catalog.object(from.id());
        return object != null
                && visited.add(object.id())
                && (object.id() == target.id()
                        || catalog.dependenciesOf(object).stream()
                                .anyMatch(edge -> edge.type() != Dependency.Type.AUTOMATIC
                                        && reaches(edge.referenced(), target, visited)));
    }

    /** Adds a part once all objects exist. */
    void defer(ObjectAddress part, String statement) {
        separate.add(part);
        add(Section.DEFERRED, about(part, Kind.OTHER, statement));
    }

    /** Returns the constraint clauses for the CREATE statement of an object, and defers the other checks. */
    List<String> inlineChecks(SchemaObject object, List<CheckDef> checks) {
        List<String> inline = new ArrayList<>();
        for (CheckDef check : checks) {
            String clause = DdlGenerator.constraint(check.name()) + ddl.check(object, check);
            ObjectAddress address = ObjectAddress.of(ObjectKind.CONSTRAINT, object.id(), check.id());
            String statement = (object instanceof DomainDef ? "ALTER DOMAIN " : "ALTER TABLE ")
                    + DdlGenerator.name(object) + " ADD " + clause;
            if (!check.validated()) {
                addKey(address, true, statement + " NOT VALID"); // The rows may violate it.
            } else if (sequences != null && object instanceof TableDef table && mayChangeResult(table, check)) {
                addKey(address, true, orNotValid(statement));
            } else if (mayCloseCycle(object, check.condition())) {
                defer(address, statement);
            } else {
                inline.add(clause);
            }
        }
        return inline;
    }

    /** Returns whether a check depends on more than the row, such as the clock or a routine, which can be replaced. */
    private static boolean mayChangeResult(TableDef table, CheckDef check) {
        StoredSql condition = check.condition();
        return condition.callsRoutines()
                || (!check.notNull() && !CheckProofs.dependsOnlyOnRow(table, condition.text()));
    }

    /** Returns a statement that adds a constraint, as NOT VALID if the script's rows violate it. */
    String orNotValid(String statement) {
        return sequences == null ? statement : block(ADD_CONSTRAINT.formatted(statement, statement));
    }

    /** Returns a DO statement. */
    public static String block(String body) {
        return "DO " + (body.contains("$$") ? quoteLiteral(body) : "$$" + body + "$$");
    }

    /**
     * Adds an index or foreign key after the rows. The order of creation lets each key find the same indexes again. An
     * index that a view or routine names is created with its table instead.
     */
    void addKey(ObjectAddress part, boolean active, String statement) {
        about(part, Kind.OTHER, statement);
        if (part.kind() == ObjectKind.INDEX
                && Stream.of(part, part.as(ObjectKind.CONSTRAINT))
                        .flatMap(address -> catalog.dependentsOf(address).stream())
                        .anyMatch(edge -> edge.dependent().kind().hasRows()
                                || edge.dependent().kind().isRoutine())) {
            create(catalog.containerOf(part), statement);
        } else {
            separate.add(part);
            TableDef table = catalog.table(part.id());
            if (!active || table == null || !table.isInPartitionTree()) {
                (active ? activeKeys : buildingKeys).put(part.part(), statement);
            } else if (part.kind() == ObjectKind.INDEX) {
                partitionIndexes.put(part.part(), statement);
            } else {
                partitionKeys
                        .computeIfAbsent(-catalog.withAncestors(table).size(), unused -> new ArrayList<>())
                        .add(statement);
            }
        }
    }

    void addAttachment(String statement) {
        attachments.add(about(dumped, Kind.ATTACH, statement));
    }

    /** Adds a statement that alters an index or a trigger, once all of them exist. */
    void addAlteration(ObjectAddress part, String statement) {
        alterations.add(about(part, Kind.OTHER, statement));
    }

    /** Adds a statement about a trigger, which must not fire while the dump is loaded. */
    void addTrigger(ObjectAddress trigger, String statement) {
        separate.add(trigger);
        triggers.add(about(trigger, Kind.OTHER, statement));
    }

    /** Adds a statement about a policy, which follows the creation of its roles. */
    void addPolicy(ObjectAddress policy, String statement) {
        separate.add(policy);
        policies.add(about(policy, Kind.OTHER, statement));
    }

    /** Completes an object after all have been created. Its CREATE statement needs only {@code uses}. */
    void replaceLater(SchemaObject object, List<ObjectAddress> uses, String statement) {
        initialUses.put(object.id(), uses);
        replacements.add(about(dumped, Kind.OTHER, statement));
    }

    private void addContent(Section... included) {
        Set<SchemaObject> visited = new HashSet<>();
        objects.stream()
                .filter(object -> creates.containsKey(object.id()))
                .forEach(object -> addCreate(object, visited));
        statements.addAll(replacements);
        Stream.of(included).forEach(this::addSection);
        statements.addAll(partitionIndexes.values());
        statements.addAll(attachments);
        statements.addAll(activeKeys.values());
        partitionKeys.values().forEach(statements::addAll);
        statements.addAll(triggers);
        statements.addAll(buildingKeys.values());
        statements.addAll(alterations);
    }

    private void addSection(Section section) {
        statements.addAll(sections.getOrDefault(section, List.of()));
    }

    /** Adds an object after its dependencies. An internal object is created by the object that it belongs to. */
    private void addCreate(SchemaObject object, Set<SchemaObject> visited) {
        if (objects.contains(object) && visited.add(object)) {
            List<ObjectAddress> initial = initialUses.get(object.id());
            sorted(catalog.dependenciesOf(object).stream()
                            .filter(edge -> initial == null || initial.contains(edge.referenced()))
                            .filter(edge ->
                                    edge.type() != Dependency.Type.AUTOMATIC && !separate.contains(edge.dependent()))
                            .flatMap(edge -> Stream.ofNullable(
                                    catalog.object(edge.referenced().id())))
                            .distinct())
                    .forEach(referenced -> addCreate(referenced, visited));
            statements.addAll(creates.getOrDefault(object.id(), List.of()));
            if (object.kind() == ObjectKind.MATERIALIZED_VIEW && canBeRead(object, new HashSet<>())) {
                refreshes.add(DdlGenerator.name(object));
            }
        }
    }

    private void addRefreshes() {
        if (!refreshes.isEmpty()) {
            String names = refreshes.stream().map(name -> quoteLiteral(name)).collect(Collectors.joining(", "));
            statements.add(block(REFRESH.formatted(names)));
        }
    }

    /** Returns false if an object is a materialized view without data, or has a query that depends on one. */
    private boolean canBeRead(@Nullable SchemaObject object, Set<Long> visited) {
        StoredSql query = object == null || !visited.add(object.id()) ? null : object.query();
        return query == null
                || ((!(object instanceof TableDef table) || table.isPopulated())
                        && query.uses().stream().allMatch(used -> canBeRead(catalog.object(used.id()), visited)));
    }

    private void addComments(boolean onSchemas) {
        List<String> comments = new ArrayList<>();
        ObjectAddress defaultSchema = ObjectAddress.schema(Catalog.DEFAULT_SCHEMA);
        if (onSchemas && catalog.contains(defaultSchema) && catalog.comment(defaultSchema) == null) {
            comments.add(
                    about(defaultSchema, Kind.COMMENT, "COMMENT ON SCHEMA " + ddl.address(defaultSchema) + " IS NULL"));
        }
        catalog.comments().forEach((address, text) -> {
            boolean initial = address.equals(defaultSchema) && text.equals(Catalog.DEFAULT_SCHEMA_COMMENT);
            if (address.id() == 0
                    ? onSchemas && !initial
                    : address.kind() != ObjectKind.POLICY && objects.contains(catalog.object(address.id()))) {
                comments.add(about(address, Kind.COMMENT, ddl.comment(address, text)));
            }
        });
        comments.stream().sorted().forEach(statements::add);
    }

    private void addPublication(PublicationDef publication) {
        String create = ddl.createPublication(publication);
        if (publication.paused()) {
            // Without the transaction, the publication would run once before it is paused.
            statements.addAll(
                    List.of("BEGIN", create, "ALTER PUBLICATION " + quote(publication.name()) + " PAUSE", "COMMIT"));
        } else {
            statements.add(create);
        }
    }
}
