package org.tarndb.planner.function.builtin;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.planner.api.FunctionInfo;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.catalog.Definitions;
import org.tarndb.planner.catalog.PgExpressions;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.catalog.PgPartitions;
import org.tarndb.planner.catalog.PgRelation;
import org.tarndb.planner.catalog.PgRoutines;
import org.tarndb.planner.catalog.PgStatistics;
import org.tarndb.planner.catalog.PgType;
import org.tarndb.planner.catalog.SystemRelation;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.AvailableExtension;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.planner.function.SessionCatalog;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.SharedCatalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef.Event;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.BuiltinTypes;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.OidAlias;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.txn.Database;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;

/** Functions that describe the objects of {@code pg_catalog}. They return NULL for an unknown OID. */
final class ObjectFunctions implements FunctionLibrary {
    private static final int UTF8_ENCODING = 6;
    private static final long FIRST_NORMAL_XID = 3;
    private static final int SIZE_SAMPLE_ROWS = 100;

    /** The implementation of a function that has no result for an unknown object. */
    @FunctionalInterface
    interface Lookup {
        Optional<?> apply(Arguments a);
    }

    @Override
    public void declare(Declarations d) {
        casts(d);
        visibility(d);
        definitions(d);
        comments(d);
        sizes(d);
        updatability(d);
        partitions(d);
        absentFeatures(d);
        lookup(
                d,
                "pg_get_userbyid(oid) -> name",
                "Name of a user.",
                a -> Optional.ofNullable(latestObjects(a).user(a.integer(0)))
                        .map(UserDef::name)
                        .or(() -> Optional.of("unknown (OID=" + a.integer(0) + ")")));
        d.scalar("pg_trigger_depth() -> integer", "Number of triggers that are running.", a ->
                        (long) SystemFunctions.services(a).triggerDepth())
                .stable();
        d.scalar(
                "pg_encoding_to_char(integer) -> name",
                "Name of an encoding.",
                a -> a.integer(0) == UTF8_ENCODING ? "UTF8" : "");
        d.scalar("pg_char_to_encoding(name) -> integer", "Number of the encoding `UTF8`.", a -> {
            if (!Set.of("utf8", "utf-8", "utf_8", "unicode").contains(a.text(0).toLowerCase(Locale.ROOT))) {
                throw new TarnException(
                        ErrorCode.FEATURE_NOT_SUPPORTED, "encoding \"" + a.text(0) + "\" is not supported");
            }
            return (long) UTF8_ENCODING;
        });
        d.setReturning(
                        "pg_identify_object(classid oid, objid oid, objsubid integer) -> table(type text, schema text, name text, identity text)",
                        "Kind and names of an object in `pg_depend`.",
                        a -> List.<Object[]>of(names(a).identify(
                                                new PgObjects.Location(a.integer(0), a.integer(1), a.integer(2))))
                                .iterator())
                .stable();
        lookup(
                d,
                "pg_describe_object(classid oid, objid oid, objsubid integer) -> text",
                "Description of an object, as in error messages.",
                ObjectFunctions::describe);
        d.setReturning(
                "pg_options_to_table(text[]) -> table(option_name text, option_value text)",
                "Splits options of the form `name=value`.",
                a -> SqlType.elements(a.value(0)).stream()
                        .<@Nullable Object[]>map(
                                option -> Arrays.copyOf(String.valueOf(option).split("=", 2), 2, Object[].class))
                        .iterator());
        d.scalar(
                        "_pg_catalog_xmin() -> xid",
                        "Implements the column `xmin` of the catalogs.",
                        a -> Long.toString(FIRST_NORMAL_XID
                                + System.identityHashCode(latestObjects(a).catalog())))
                .stable();
        d.scalar("_pg_name_bytes(name) -> \"char\"[]", "Implements subscripts of a `name`.", a -> {
            List<Object> bytes = new ArrayList<>();
            for (byte code : Arrays.copyOf(SqlType.TEXT.encode(a.text(0)), TypeOids.length(SqlType.NAME))) {
                bytes.add(Casts.cast((long) code, SqlType.INTEGER, SqlType.BYTE_CHAR));
            }
            return ArrayShape.startingAt(0, bytes.size()).apply(bytes);
        });
        d.setReturning(
                "pg_get_keywords() -> table(word text, catcode text, catdesc text)",
                "The SQL keywords.",
                a -> keywords());
    }

    private static Optional<String> describe(Arguments a) {
        if (a.integer(0) == PgObjects.PG_PROC_OID) {
            return new OidCasts(OidAlias.REGPROCEDURE, names(a))
                    .nameOf(a.integer(1))
                    .map(name -> "function " + name);
        }
        for (String kind : List.of("class", "family")) {
            if (a.integer(0)
                    == Objects.requireNonNull(SystemRelation.find("pg_op" + kind))
                            .oid()) {
                return query(
                                a,
                                "SELECT 'operator " + kind
                                        + " ' || c.name || ' for access method ' || amname FROM pg_catalog.pg_op" + kind
                                        + " c (oid, method, name) JOIN pg_catalog.pg_am m ON m.oid = method WHERE c.oid = $1",
                                a.integer(1))
                        .map(String.class::cast);
            }
        }
        return Optional.ofNullable(names(a).describe(new PgObjects.Location(a.integer(0), a.integer(1), a.integer(2))));
    }

    /** Returns the first value of a query whose parameter is an OID. */
    private static Optional<Object> query(Arguments a, String sql, long oid) {
        Parameters values = new Parameters(1);
        values.set(0, SqlType.OID, oid);
        try (Rows rows = Objects.requireNonNull(
                a.context().statements().executeReadOnly(sql, values).rows())) {
            return Optional.ofNullable(rows.next() ? rows.getObject(0) : null);
        }
    }

    static void lookup(Declarations d, String signature, String description, Lookup lookup) {
        d.scalar(signature, description, a -> lookup.apply(a).orElse(null))
                .mayReturnNull()
                .stable();
    }

    private static void casts(Declarations d) {
        d.scalar(
                        "$relation(text) -> regclass; $relation(text[]) -> regclass[]",
                        "Implements the cast from `text`, which does not accept an OID.",
                        a -> cast(a, new OidCasts(OidAlias.REGCLASS, latestNames(a))::requireName))
                .stable();
        for (OidAlias alias : OidAlias.values()) {
            String type = alias.type().shortName();
            d.scalar(
                            type + "(T) -> " + type + " for text, oid",
                            "Implements `::" + type + "`.",
                            a -> cast(a, new OidCasts(alias, latestNames(a))::require))
                    .stable();
            d.scalar(
                            "_" + type + "(T) -> " + type + "[] for text[], oid[]",
                            "Implements `::" + type + "[]`.",
                            a -> cast(a, new OidCasts(alias, latestNames(a))::require))
                    .stable();
            d.scalar(
                            "$" + type + "(text) -> " + type + "; $_" + type + "(text[]) -> " + type + "[]",
                            "Implements a literal in stored SQL.",
                            a -> cast(a, new OidCasts(alias, latestNames(a).unchecked())::requireStored))
                    .stable();
            lookup(
                    d,
                    "to_" + type + "(text) -> " + type,
                    "Like the cast, but null for an unknown name.",
                    a -> new OidCasts(alias, latestNames(a)).tryFind(a.value(0)));
        }
    }

    private static Object cast(Arguments a, UnaryOperator<Object> conversion) {
        return a.value(0) instanceof List<?> array
                ? ArrayShape.of(array)
                        .apply(array.stream()
                                .map(element -> element == null ? null : conversion.apply(element))
                                .toList())
                : conversion.apply(a.value(0));
    }

    private static void visibility(Declarations d) {
        lookup(
                d,
                "pg_table_is_visible(oid) -> boolean",
                "Whether the search path finds a relation.",
                a -> relation(a, 0).map(relation -> names(a).isVisible(relation.name())));
        lookup(
                d,
                "pg_type_is_visible(oid) -> boolean",
                "Whether the search path finds a type.",
                a -> type(a).map(type -> names(a).isVisible(type)));
        lookup(
                d,
                "pg_function_is_visible(oid) -> boolean",
                "Whether the search path finds a function.",
                a -> routine(a).map(names(a)::isVisible).or(() -> function(a).map(function -> true)));
        Stream.of(
                        "collation coll",
                        "conversion con",
                        "opclass opc",
                        "operator opr",
                        "opfamily opf",
                        "ts_config cfg",
                        "ts_dict dict",
                        "ts_parser prs",
                        "ts_template tmpl")
                .map(entry -> entry.split(" ", 2))
                .forEach(entry -> lookup(
                        d,
                        "pg_" + entry[0] + "_is_visible(oid) -> boolean",
                        "Whether the search path finds an object of `pg_" + entry[0] + "`.",
                        a -> isInSearchedSchema(a, "pg_" + entry[0], entry[1] + "namespace")));
        d.scalar(
                        "pg_my_temp_schema() -> oid",
                        "The session's temporary schema, or 0.",
                        a -> objects(a).schemas().getOrDefault(names(a).path().expand(SearchPath.TEMPORARY_ALIAS), 0L))
                .stable();
        d.scalar(
                        "pg_is_other_temp_schema(oid) -> boolean",
                        "Whether a schema belongs to another session.",
                        a -> !names(a).path()
                                .canAccess(Objects.requireNonNullElse(objects(a).schema(a.integer(0)), "")))
                .stable();
    }

    /** Tests an object of a kind that users cannot create, so that no other object can hide it. */
    private static Optional<Boolean> isInSearchedSchema(Arguments a, String catalog, String schemaColumn) {
        return query(a, "SELECT " + schemaColumn + " FROM pg_catalog." + catalog + " WHERE oid = $1", a.integer(0))
                .map(oid -> objects(a).schema((Long) oid))
                .map(schema -> names(a).prefix(schema).isEmpty());
    }

    private static void definitions(Declarations d) {
        d.scalar(
                        "format_type(oid, modifier integer) -> text",
                        "SQL name of a type.",
                        a -> a.isNull(0)
                                ? null
                                : type(a).map(type -> names(a).printType(type, (Long) a.get(1)))
                                        .or(() -> BuiltinTypes.unsupportedName(a.integer(0)))
                                        .orElse(a.integer(0) == 0 ? "-" : "???"))
                .acceptsNulls()
                .stable();
        d.scalar(
                        "pg_get_expr(expression pg_node_tree, relation oid, pretty boolean = false) -> text",
                        "Text of an expression from a catalog view.",
                        a -> PgExpressions.print((String) a.value(0), objects(a), definitions(a), a.bool(2)))
                .mayReturnNull()
                .stable();
        lookup(
                d,
                "pg_get_indexdef(oid, position integer = 0, pretty boolean = false) -> text",
                "Definition of an index, or of one of its columns.",
                a -> relation(a, 0)
                        .filter(relation -> relation.index() != null)
                        .map(index -> indexDefinition(a, index)));
        lookup(
                d,
                "pg_get_constraintdef(oid, pretty boolean = false) -> text",
                "Definition of a constraint.",
                a -> Optional.ofNullable(objects(a).constraint(a.integer(0)))
                        .map(constraint -> constraint.definition(names(a), definitions(a), a.bool(1))));
        lookup(
                d,
                "pg_get_statisticsobjdef(oid) -> text",
                "Definition of a statistics object.",
                a -> statistics(a)
                        .map(found -> found.definition(
                                names(a).qualified(found.statistics().name()),
                                names(a).printRelation(found.table().name()),
                                definitions(a))));
        lookup(
                d,
                "pg_get_statisticsobjdef_columns(oid) -> text",
                "Its keys.",
                a -> statistics(a).map(found -> found.keys(definitions(a))));
        lookup(
                d,
                "pg_get_statisticsobjdef_expressions(oid) -> text[]",
                "Its expressions.",
                a -> statistics(a)
                        .map(found -> found.expressions(definitions(a), false))
                        .filter(texts -> !texts.isEmpty()));
        lookup(
                d,
                "pg_statistics_obj_is_visible(oid) -> boolean",
                "Whether the search path finds it.",
                a -> statistics(a)
                        .map(PgStatistics::statistics)
                        .map(found -> !names(a).print(found).equals(names(a).qualified(found.name()))));
        lookup(
                d,
                "pg_get_triggerdef(oid, pretty boolean = false) -> text",
                "Definition of a trigger.",
                a -> Optional.ofNullable(objects(a).trigger(a.integer(0)))
                        .map(trigger -> trigger.definition(names(a), definitions(a), a.bool(1))));
        lookup(
                d,
                "pg_get_viewdef(regclass, pretty boolean = false) -> text",
                "Query of a view.",
                a -> relation(a, 0).map(view -> view.query(definitions(a), a.bool(1), 0)));
        lookup(
                d,
                "pg_get_viewdef(regclass, wrap integer) -> text",
                "The same in pretty form, with lists wrapped at a width.",
                a -> relation(a, 0).map(view -> view.query(definitions(a), true, (int) a.integer(1))));
        lookup(
                d,
                "pg_get_ruledef(oid, pretty boolean = false) -> text",
                "Definition of the rule of a view.",
                a -> Optional.ofNullable(objects(a).relation(a.integer(0) - 1))
                        .filter(view -> view.object() != null)
                        .flatMap(view -> Optional.ofNullable(view.query(definitions(a), a.bool(1), 0))
                                .map(query -> "CREATE RULE \"_RETURN\" AS\n    ON SELECT TO "
                                        + (a.bool(1)
                                                ? names(a).printRelation(view.name())
                                                : names(a).qualified(view.name()))
                                        + " DO INSTEAD " + query)));
        lookup(
                d,
                "pg_get_serial_sequence(regclass, column_name text) -> text",
                "Name of the sequence that a column owns.",
                a -> relation(latestObjects(a), a, 0).map(PgRelation::object).map(table -> serialSequence(a, table)));
        lookup(
                d,
                "pg_get_function_result(oid) -> text",
                "Result type of a function.",
                a -> routine(a)
                        .map(routine -> PgRoutines.result(routine, definitions(a), names(a)::printType))
                        .or(() -> function(a).map(PgFunctions::printResult)));
        lookup(d, "pg_get_function_arguments(oid) -> text", "Parameters of a function.", a -> arguments(a, true));
        lookup(
                d,
                "pg_get_function_identity_arguments(oid) -> text",
                "The same without defaults.",
                a -> arguments(a, false));
        lookup(
                d,
                "pg_get_function_arg_default(oid, position integer) -> text",
                "Default of a parameter.",
                a -> routine(a)
                        .filter(routine -> a.integer(1) >= 1
                                && a.integer(1) <= routine.parameters().size())
                        .map(routine -> definitions(a)
                                .defaultOf(
                                        routine.parameters()
                                                .get((int) a.integer(1) - 1)
                                                .value(),
                                        null)));
        lookup(
                d,
                "pg_get_functiondef(oid) -> text",
                "Statement that creates a stored function or procedure.",
                a -> routine(a)
                        .map(routine -> PgRoutines.definition(routine, true, definitions(a), names(a)::printType)));
        lookup(
                d,
                "pg_get_function_sqlbody(oid) -> text",
                "Unquoted body of a routine.",
                a -> routine(a)
                        .filter(routine -> PgRoutines.sqlBody(routine) != null)
                        .map(definitions(a)::body));
        d.scalar(
                        "oidvectortypes(oid[]) -> text",
                        "Names of the types in `proargtypes`.",
                        a -> SqlType.elements(a.value(0)).stream()
                                .filter(Objects::nonNull)
                                .map(oid -> new OidCasts(OidAlias.REGTYPE, names(a))
                                        .require(oid)
                                        .name())
                                .collect(Collectors.joining(", ")))
                .stable();
    }

    private static Optional<String> arguments(Arguments a, boolean withDefaults) {
        return routine(a)
                .map(routine -> PgRoutines.arguments(routine, withDefaults, definitions(a), names(a)::printType))
                .or(() -> function(a).map(function -> PgFunctions.print(function.parameters())));
    }

    private static void updatability(Declarations d) {
        d.scalar(
                        "pg_relation_is_updatable(regclass, include_triggers boolean) -> integer",
                        "Sum of the statements that a relation accepts: 4 for UPDATE, 8 for INSERT, 16 for DELETE.",
                        a -> {
                            SchemaObject relation = withRows(a);
                            Catalog catalog = objects(a).catalog();
                            boolean updatable = ViewDef.isUpdatable(relation, catalog);
                            return (updatable || hasInsteadOf(a, Event.UPDATE) ? 4L : 0L)
                                    + (updatable || hasInsteadOf(a, Event.INSERT) ? 8L : 0L)
                                    + (ViewDef.isDeletable(relation, catalog) || hasInsteadOf(a, Event.DELETE)
                                            ? 16L
                                            : 0L);
                        })
                .stable();
        d.scalar(
                        "pg_column_is_updatable(regclass, position smallint, include_triggers boolean) -> boolean",
                        "Whether a column can be assigned to.",
                        a -> {
                            SchemaObject relation = withRows(a);
                            int ordinal = relation == null ? -1 : relation.ordinalOfNumber(a.integer(1));
                            return ViewDef.tableColumn(
                                                    relation,
                                                    ordinal,
                                                    objects(a).catalog())
                                            != null
                                    || (ordinal >= 0 && hasInsteadOf(a, Event.UPDATE) && hasInsteadOf(a, Event.DELETE));
                        })
                .stable();
    }

    /** Tests for an INSTEAD OF trigger if the last argument, {@code include_triggers}, is true. */
    private static boolean hasInsteadOf(Arguments a, Event event) {
        return a.bool(a.count() - 1)
                && ViewDef.hasInsteadOf(withRows(a), event, objects(a).catalog());
    }

    private static @Nullable SchemaObject withRows(Arguments a) {
        return relation(a, 0)
                .filter(relation -> relation.index() == null)
                .map(PgRelation::object)
                .orElse(null);
    }

    private static void comments(Declarations d) {
        lookup(
                d,
                "obj_description(oid [, catalog text]) -> text",
                "Comment on an object.",
                a -> a.count() > 1 && a.text(1).equals("pg_proc") && routine(a).isEmpty()
                        ? function(a).map(FunctionInfo::description)
                        : comment(a, 0));
        lookup(
                d,
                "shobj_description(oid, catalog text) -> text",
                "Comment on a database or a role.",
                a -> objects(a)
                        .sharedDescriptions()
                        .filter(comment -> comment.location().oid() == a.integer(0)
                                && a.text(1)
                                        .equals(
                                                comment.location().classOid() == PgObjects.PG_AUTHID_OID
                                                        ? "pg_authid"
                                                        : "pg_database"))
                        .findAny()
                        .map(PgObjects.Description::text));
        lookup(
                d,
                "col_description(oid, position integer) -> text",
                "Comment on a column.",
                a -> comment(a, a.integer(1)));
    }

    private static void sizes(Declarations d) {
        lookup(
                d,
                "pg_relation_size pg_table_size(regclass) -> bigint",
                "Estimated bytes of a table or index, before compression.",
                a -> relation(a, 0).map(relation -> size(a, relation)));
        lookup(
                d,
                "pg_relation_size(regclass, fork text) -> bigint",
                "The same for `main`, and 0 for PostgreSQL's other forks.",
                a -> {
                    if (!Set.of("main", "fsm", "vm", "init").contains(a.text(1))) {
                        throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "invalid fork name");
                    }
                    return relation(a, 0).map(relation -> a.text(1).equals("main") ? size(a, relation) : 0L);
                });
        lookup(
                d,
                "pg_tablespace_size(T) -> bigint for text, oid",
                "Estimated bytes of all databases for `pg_default`.",
                a -> {
                    if (!Set.of("pg_default", "pg_global", "1663", "1664").contains(a.print(0))) {
                        throw OidCasts.undefined(ErrorCode.UNDEFINED_OBJECT, "tablespace", a.value(0));
                    }
                    return Optional.of(latestObjects(a).catalog().access().shared().databases().values().stream()
                            .mapToLong(database ->
                                    Set.of("pg_default", "1663").contains(a.print(0)) ? size(a, database) : 0)
                            .sum());
                });
        lookup(
                d,
                "pg_indexes_size(regclass) -> bigint",
                "Estimated bytes of a table's indexes.",
                a -> relation(a, 0).map(table -> indexesSize(a, table)));
        lookup(
                d,
                "pg_total_relation_size(regclass) -> bigint",
                "Estimated bytes of a table and its indexes.",
                a -> relation(a, 0).map(table -> size(a, table) + indexesSize(a, table)));
        lookup(
                d,
                "pg_database_size(T) -> bigint for text, oid",
                "Estimated bytes of all tables and indexes.",
                a -> database(a, a.value(0)).map(database -> size(a, database)));
        lookup(
                d,
                "pg_stat_get_live_tuples(oid) -> bigint",
                "Estimated committed rows of a table.",
                a -> Optional.of(relation(a, 0).map(table -> liveRows(a, table)).orElse(0L)));
        d.scalar("pg_stat_get_dead_tuples(oid) -> bigint", "Always 0.", a -> 0L).stable();
        lookup(
                d,
                "pg_stat_get_last_analyze_time pg_stat_get_last_autoanalyze_time pg_stat_get_last_vacuum_time"
                        + " pg_stat_get_last_autovacuum_time(oid) -> timestamptz",
                "Always null, as in `pg_stat_all_tables`.",
                a -> Optional.empty());
    }

    private static long liveRows(Arguments a, PgRelation relation) {
        ReadView data = SystemFunctions.services(a).database().confirmed();
        TableDef table = relation.object() == null || relation.index() != null
                ? null
                : data.catalog().table(relation.object().id());
        return table == null ? 0 : data.table(table).estimate(KeyRange.all());
    }

    private static void partitions(Declarations d) {
        lookup(
                d,
                "pg_get_partkeydef(oid) -> text",
                "Partition key of a table.",
                a -> relation(a, 0)
                        .filter(table -> table.relkind() == 'p')
                        .map(table -> new PgPartitions(objects(a).catalog(), table.table(), definitions(a)).key()));
        lookup(
                d,
                "pg_get_partition_constraintdef(oid) -> text",
                "Condition that the rows of a partition satisfy.",
                a -> relation(a, 0)
                        .filter(PgRelation::isStored)
                        .map(table -> PgPartitions.constraint(objects(a).catalog(), table.table(), definitions(a))));
        lookup(
                d,
                "pg_partition_root(regclass) -> regclass",
                "Top of the partition tree of a table or index.",
                a -> ancestors(a).reduce((below, above) -> above).map(root -> regclass(a, root)));
        d.setReturning(
                "pg_partition_ancestors(regclass) -> table(relid regclass)",
                "A table or index and its ancestors in its partition tree.",
                a -> ancestors(a)
                        .map(level -> new @Nullable Object[] {regclass(a, level)})
                        .iterator());
        d.setReturning(
                "pg_partition_tree(regclass) -> table(relid regclass, parentrelid regclass, isleaf boolean, level integer)",
                "A table or index and its partitions at all levels.",
                a -> {
                    Catalog catalog = objects(a).catalog();
                    List<@Nullable Object[]> rows = new ArrayList<>();
                    List<PgRelation> level = ancestors(a).limit(1).toList();
                    for (long depth = 0; !level.isEmpty(); depth++) {
                        for (PgRelation relation : level) {
                            PgRelation parent = relation.parent(catalog);
                            rows.add(new @Nullable Object[] {
                                regclass(a, relation),
                                parent == null ? null : regclass(a, parent),
                                !relation.isPartitioned(),
                                depth
                            });
                        }
                        level = level.stream()
                                .flatMap(relation -> relation.partitions(catalog).stream())
                                .toList();
                    }
                    return rows.iterator();
                });
    }

    /** Returns the argument and its ancestors, or nothing if it is not part of a partition tree. */
    private static Stream<PgRelation> ancestors(Arguments a) {
        Catalog catalog = objects(a).catalog();
        return relation(a, 0).filter(relation -> relation.isPartitioned() || relation.parent(catalog) != null).stream()
                .flatMap(first -> Stream.iterate(first, Objects::nonNull, level -> level.parent(catalog)));
    }

    private static NamedOid regclass(Arguments a, PgRelation relation) {
        return new NamedOid(relation.oid(), names(a).printRelation(relation.name()));
    }

    /** Declares the functions on kinds of objects that a Tarn database never contains. */
    private static void absentFeatures(Declarations d) {
        lookup(
                d,
                "pg_column_compression(any) -> text; pg_current_logfile([text]) -> text",
                "Always null.",
                a -> Optional.empty());
        lookup(
                d,
                "pg_collation_actual_version(oid) -> text",
                "Version of a collation on the class path.",
                a -> objects(a)
                        .collation(a.integer(0))
                        .map(collation -> collation.current().reportedVersion()));
        lookup(
                d,
                "pg_database_collation_actual_version(oid) -> text",
                "Version of the default collation of a database.",
                a -> query(a, "SELECT datcollversion FROM pg_catalog.pg_database WHERE oid = $1", a.integer(0)));
        d.scalar("pg_collation_for(any) -> text", "Collation of the argument.", a -> {
                    if (!a.type(0).baseType().kind().isCharacter()
                            && !ExtensionType.isString(a.type(0).baseType())) {
                        throw new TarnException(
                                ErrorCode.DATATYPE_MISMATCH, "collations are not supported by type " + a.type(0));
                    }
                    return a.collation().isIndeterminate() ? null : names(a).print(a.collation());
                })
                .acceptsNulls()
                .stable();
        d.scalar("pg_jit_available pg_numa_available() -> boolean", "Always false.", a -> false);
        d.scalar(
                        "pg_stat_clear_snapshot pg_stat_force_next_flush() -> void",
                        "Does nothing: the activity counters are always current.",
                        a -> "")
                .volatileResult();
        d.scalar(
                "age mxid_age(xid) -> integer",
                "0 for a normal ID: rows never need freezing.",
                a -> a.text(0).equals("0") ? (long) Integer.MAX_VALUE : 0L);
        d.scalar(
                "pg_safe_snapshot_blocking_pids(integer) -> integer[]",
                "Empty: taking a snapshot never waits.",
                a -> List.of());
        d.scalar("pg_tablespace_location(oid) -> text", "An empty string.", a -> "");

        d.setReturning(
                "pg_available_extensions() -> table(name text, default_version text, comment text)",
                "The extensions on the class path.",
                a -> AvailableExtension.all().stream()
                        .map(AvailableExtension::provider)
                        .map(e -> new @Nullable Object[] {e.name(), e.version(), e.description()})
                        .iterator());
    }

    static PgObjects objects(Arguments a) {
        SessionCatalog session = SystemFunctions.services(a).catalog();
        PgObjects latest = latestObjects(a);
        Catalog catalog = session.describedCatalog();
        if (catalog == latest.catalog()) {
            return latest;
        }
        PgObjects described = session.describe(catalog);
        for (int i = 0; i < a.count(); i++) {
            Object oid = a.get(i) instanceof NamedOid named ? named.oid() : a.get(i);
            if (oid instanceof Long id && !contains(described, id) && contains(latest, id)) {
                return latest; // A name can resolve to an object that is newer than the read snapshot.
            }
        }
        return described;
    }

    private static boolean contains(PgObjects objects, long oid) {
        return objects.relation(oid) != null || objects.type(oid) != null || objects.routine(oid) != null;
    }

    /** Returns the newest objects, which resolve names and determine privileges. */
    static PgObjects latestObjects(Arguments a) {
        SessionCatalog session = SystemFunctions.services(a).catalog();
        return session.describe(session.catalog());
    }

    static PgNames latestNames(Arguments a) {
        return a.context().session().names(latestObjects(a));
    }

    private static Definitions definitions(Arguments a) {
        return SystemFunctions.services(a).catalog().definitions(names(a));
    }

    static PgNames names(Arguments a) {
        return a.context().session().names(objects(a));
    }

    static Optional<PgRelation> relation(Arguments a, int index) {
        return relation(objects(a), a, index);
    }

    static Optional<PgRelation> relation(PgObjects objects, Arguments a, int index) {
        return Optional.ofNullable(
                objects.relation(a.value(index) instanceof NamedOid named ? named.oid() : a.integer(index)));
    }

    private static Optional<PgStatistics> statistics(Arguments a) {
        return PgStatistics.withOid(objects(a).catalog(), a.integer(0));
    }

    static Optional<PgType> type(Arguments a) {
        return Optional.ofNullable(objects(a).type(a.integer(0)));
    }

    private static Optional<RoutineDef> routine(Arguments a) {
        return Optional.ofNullable(objects(a).routine(a.integer(0)));
    }

    private static Optional<FunctionInfo> function(Arguments a) {
        return Optional.ofNullable(PgFunctions.byOid().get(a.integer(0)))
                .or(() -> objects(a).catalog().extensions().stream()
                        .flatMap(extension ->
                                Stream.ofNullable(PgFunctions.of(extension).get(a.integer(0))))
                        .findFirst());
    }

    private static Optional<String> comment(Arguments a, long column) {
        if (a.count() > 1 && "pg_largeobject".equals(a.get(1))) {
            return SystemFunctions.services(a).largeObjects().comments(null, a.integer(0)).stream()
                    .findAny()
                    .map(PgObjects.Description::text);
        }
        return Optional.ofNullable(objects(a).description(a.integer(0), column)).map(PgObjects.Description::text);
    }

    private static String indexDefinition(Arguments a, PgRelation index) {
        int position = (int) a.integer(1);
        if (position == 0) {
            return index.indexDefinition(names(a), definitions(a), a.bool(2));
        }
        return position < 0 || position > index.columns().size()
                ? ""
                : index.indexColumn(position - 1, definitions(a), a.bool(2));
    }

    private static @Nullable String serialSequence(Arguments a, SchemaObject table) {
        if (table.ordinalOf(a.text(1)) < 0) {
            throw OidCasts.undefined(
                    ErrorCode.UNDEFINED_COLUMN, "column \"" + a.text(1) + "\" of relation", table.name());
        }
        SequenceDef sequence = latestObjects(a).catalog().sequenceOf(table, a.text(1));
        return sequence == null ? null : names(a).qualified(sequence.name());
    }

    private static long indexesSize(Arguments a, PgRelation table) {
        return objects(a)
                .withOid(table.oid())
                .relations('i')
                .filter(index ->
                        table.isStored() && index.table().id() == table.table().id())
                .mapToLong(index -> size(a, index))
                .sum();
    }

    /** Finds a database by its OID, or by a name that must exist. */
    static Optional<DatabaseDef> database(Arguments a, Object nameOrOid) {
        SharedCatalog shared = objects(a).catalog().access().shared();
        return Optional.ofNullable(
                nameOrOid instanceof Long oid
                        ? shared.databases().get(oid)
                        : shared.requireDatabase((String) nameOrOid));
    }

    private static long size(Arguments a, DatabaseDef database) {
        SystemFunctions.services(a).authorizer().require(database.address(), Privilege.CONNECT);
        Database open = SystemFunctions.services(a).openDatabases().get(database.oid());
        if (open == null) {
            return 0;
        }
        try (Pin pin = open.stores().pin()) {
            ReadView data = open.confirmed();
            PgObjects objects = SystemFunctions.services(a).catalog().describe(data.catalog());
            return objects.all()
                    .relations()
                    .mapToLong(relation -> size(a, data, relation))
                    .sum();
        }
    }

    private static long size(Arguments a, PgRelation relation) {
        if (relation.object() != null) {
            SystemFunctions.services(a).onTableRead(relation.object().id());
        }
        return size(a, SystemFunctions.services(a).database().confirmed(), relation);
    }

    /** Extrapolates the committed size from the first entries. A primary key takes no space besides its table. */
    private static long size(Arguments a, ReadView data, PgRelation relation) {
        a.checkCancelled();
        TableDef table = relation.object() == null
                ? null
                : data.catalog().table(relation.object().id());
        if (table == null) {
            return 0;
        }
        TableView view = data.table(table);
        if (relation.index() == null) {
            return view.estimate(KeyRange.all()) * averageBytes(view.scan(KeyRange.all(), false), table.layout());
        }
        IndexDef index = table.index(relation.index().id());
        return index == null || !index.isActive()
                ? 0
                : view.estimate(index, KeyRange.all())
                        * averageBytes(view.scanEntries(index, KeyRange.all(), false), table.layout());
    }

    private static long averageBytes(RowCursor rows, RowLayout layout) {
        long bytes = 0;
        int count = 0;
        for (; count < SIZE_SAMPLE_ROWS && rows.next(); count++) {
            bytes += rows.key().length + rows.row().length + layout.largeValueBytes(rows.row(), column -> true);
        }
        return bytes / Math.max(1, count);
    }

    private static Iterator<@Nullable Object[]> keywords() {
        SortedMap<String, @Nullable Object[]> rows = new TreeMap<>();
        for (boolean reserved : List.of(true, false)) {
            for (String word : Identifiers.keywords(reserved)) {
                rows.put(word, new @Nullable Object[] {
                    Collation.lower(word), reserved ? "R" : "U", reserved ? "reserved" : "unreserved"
                });
            }
        }
        return rows.values().iterator();
    }
}
