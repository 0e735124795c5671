package org.tarndb.planner.command.show;

import static org.tarndb.parser.Identifiers.quote;
import static org.tarndb.parser.print.SqlPrinter.quoteLiteral;
import static org.tarndb.planner.command.show.DdlGenerator.name;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.txn.sequence.Sequences;

/** The statements that recreate a set of objects, in an order that satisfies their dependencies. */
final class DdlScript {
    private final Catalog catalog;
    private final DdlGenerator ddl;
    private final Map<Long, SchemaObject> objects = new LinkedHashMap<>();
    private final List<String> statements = new ArrayList<>();

    private DdlScript(Catalog catalog, Predicate<SchemaObject> filter) {
        this.catalog = catalog;
        this.ddl = new DdlGenerator(catalog);
        catalog.objects().stream().filter(filter).forEach(object -> objects.put(object.id(), object));
    }

    /** Returns the script for a table or view, with its sequences, indexes, constraints and comments. */
    static List<String> ofRelation(Catalog catalog, SchemaObject relation) {
        DdlScript script = withSequences(catalog, List.of(relation));
        script.addDefinitions();
        script.addIndexesAndForeignKeys();
        script.addComments(address -> script.objects.containsKey(address.id()));
        script.addTableOptions();
        return script.statements;
    }

    private static DdlScript withSequences(Catalog catalog, List<SchemaObject> relations) {
        Set<Long> ids = relations.stream().map(SchemaObject::id).collect(Collectors.toSet());
        return new DdlScript(
                catalog,
                object -> ids.contains(object.id())
                        || (object instanceof SequenceDef sequence
                                && sequence.owner() != null
                                && ids.contains(sequence.owner().id())));
    }

    /** Behaves like {@link #ofDatabase} for some tables or views, but omits everything that they merely depend on. */
    static List<String> ofRelations(Catalog catalog, List<SchemaObject> relations, Sequences sequences) {
        DdlScript script = withSequences(catalog, relations);
        script.addContent(sequences);
        script.addComments(address -> script.objects.containsKey(address.id()));
        script.statements.addAll(AccessScript.ofObjects(catalog, script.objects.values()));
        return script.statements;
    }

    private void addContent(Sequences sequences) {
        addDefinitions();
        addTableOptions();
        addData(sequences);
        addIndexesAndForeignKeys();
    }

    /** Returns the script for all permanent objects. A COPY statement marks the place of each table's rows. */
    static List<String> ofDatabase(Catalog catalog, Sequences sequences) {
        DdlScript script = new DdlScript(catalog, object -> !object.name().isTemporary());
        script.addSchemas();
        script.addContent(sequences);
        script.addComments(address -> address.kind() == ObjectKind.SCHEMA || script.objects.containsKey(address.id()));
        script.statements.addAll(AccessScript.of(catalog));
        catalog.publications().values().forEach(script::addPublication);
        // Properties come last, so that loading does not retain history.
        for (DatabaseProperty property : DatabaseProperty.values()) {
            String value = catalog.withoutArchive().property(property);
            if (value != null) {
                script.statements.add("SET DATABASE " + property.name() + " " + quoteLiteral(value));
            }
        }
        return script.statements;
    }

    /** Returns the objects of a class sorted by name, so that the script does not depend on the order of creation. */
    private <T extends SchemaObject> List<T> objects(Class<T> type) {
        return objects.values().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .sorted(Comparator.comparing(DdlGenerator::name))
                .toList();
    }

    private void addSchemas() {
        for (String schema : catalog.schemas()) {
            if (!schema.equals(Catalog.DEFAULT_SCHEMA) && !SearchPath.isTemporary(schema)) {
                statements.add("CREATE SCHEMA " + quote(schema));
            }
        }
    }

    private void addDefinitions() {
        objects(TypeDef.class).forEach(type -> statements.add(DdlGenerator.createType(type)));
        List<String> afterTables = new ArrayList<>();
        for (SequenceDef sequence : objects(SequenceDef.class)) {
            ObjectAddress owner = sequence.owner();
            if (owner == null) {
                statements.add(DdlGenerator.createSequence(sequence));
            } else if (!sequence.isIdentityIn(catalog)) {
                statements.add(DdlGenerator.createSequence(sequence));
                afterTables.add("ALTER SEQUENCE " + name(sequence) + " OWNED BY " + ddl.address(owner));
            }
        }
        objects(TableDef.class).forEach(table -> addTable(table, afterTables));
        statements.addAll(afterTables);
        Set<Long> addedViews = new HashSet<>();
        objects(ViewDef.class).forEach(view -> addView(view, addedViews));
    }

    private void addTable(TableDef table, List<String> afterTables) {
        List<ColumnDef> columns = new ArrayList<>();
        for (ColumnDef column : table.columns()) {
            String sql = column.generation() == ColumnDef.Generation.NONE ? column.defaultSql() : null;
            // The sequence may belong to an identity column of a table that does not exist yet.
            if (sql != null && (sql.contains("nextval(") || sql.contains("currval("))) {
                afterTables.add("ALTER TABLE " + name(table) + " ALTER " + quote(column.name()) + " SET"
                        + DdlGenerator.defaultClause(sql));
                columns.add(column.withDefault(null));
            } else {
                columns.add(column);
            }
        }
        statements.add(ddl.createTable(table, columns));
        afterTables.addAll(DdlGenerator.addNotValidChecks(table));
    }

    private void addView(ViewDef view, Set<Long> added) {
        if (added.add(view.id())) {
            view.dependencies().stream()
                    .map(dependency -> objects.get(dependency.id()))
                    .filter(ViewDef.class::isInstance)
                    .map(ViewDef.class::cast)
                    .sorted(Comparator.comparing(DdlGenerator::name))
                    .forEach(dependency -> addView(dependency, added));
            statements.add(DdlGenerator.createView(view));
        }
    }

    private void addData(Sequences sequences) {
        for (TableDef table : objects(TableDef.class)) {
            List<ColumnDef> columns = table.columns().stream()
                    .filter(column -> !column.isGenerated())
                    .toList();
            statements.add("COPY " + name(table)
                    + (columns.isEmpty() ? "" : " " + DdlGenerator.columnNames(columns.stream())) + " FROM stdin");
        }
        // Positions are read after the read snapshot was taken, so they cover every value in the rows.
        for (SequenceDef sequence : objects(SequenceDef.class)) {
            SequencePosition position = sequences.position(sequence);
            statements.add("SELECT setval(" + quoteLiteral(name(sequence)) + ", " + position.value() + ", "
                    + position.called() + ")");
        }
    }

    /** Keeps the order of creation, so that each foreign key finds the same indexes as the original did. */
    private void addIndexesAndForeignKeys() {
        SortedMap<Long, String> active = new TreeMap<>();
        SortedMap<Long, String> building = new TreeMap<>();
        for (TableDef table : objects(TableDef.class)) {
            for (IndexDef index : table.indexes()) {

                if (!index.isReplacement() && !index.isOwnedByForeignKey()) {
                    (index.isActive() ? active : building).put(index.id(), DdlGenerator.createIndex(table, index));
                }
            }
            for (ForeignKeyDef key : table.foreignKeys()) {
                (key.isActive() ? active : building).put(key.id(), ddl.addForeignKey(table, key));
            }
        }
        statements.addAll(active.values());
        statements.addAll(building.values());
    }

    private void addComments(Predicate<ObjectAddress> filter) {
        catalog.comments().forEach((address, text) -> {
            if (filter.test(address)) {
                statements.add(
                        "COMMENT ON " + address.kind() + " " + ddl.address(address) + " IS " + quoteLiteral(text));
            }
        });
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

    private void addTableOptions() {
        for (TableDef table : objects(TableDef.class)) {
            if (!table.options().isEmpty()) {
                statements.add("ALTER TABLE " + name(table) + DdlGenerator.options(" SET ", table.options()));
            }
        }
    }
}
