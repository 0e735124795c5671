package org.tarndb.planner.command.ddl;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.parser.print.SqlRewriter;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.Dependency;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The renaming of objects and columns. Stored SQL refers to them by name, so their users are rewritten. */
record Renames(DdlContext ddl) {
    /** Locks the objects that have a normal dependency on an object, and returns their newest definitions. */
    List<SchemaObject> lockUsersOf(SchemaObject object) {
        List<SchemaObject> users = new ArrayList<>(ddl.catalog().usersOf(ObjectAddress.of(object)));
        // An identity column names its sequence, but the dependency points the other way.
        Stream.ofNullable(ddl.catalog().ownerOf(ObjectAddress.of(object)))
                .map(ddl.catalog()::containerOf)
                .forEach(users::add);
        if (object instanceof TableDef table && namesItself(table)) {
            users.add(table);
        }
        users.forEach(ddl.schema()::lock);
        return users.stream().distinct().map(ddl::current).toList();
    }

    /** Returns whether a literal may name its own table. CREATE TABLE cannot record that dependency. */
    private static boolean namesItself(TableDef table) {
        String name = SqlPrinter.print(ObjectReferences.literal(table.name()));
        return Stream.concat(
                        table.columns().stream().flatMap(column -> Stream.ofNullable(column.defaultSql())),
                        table.checks().stream().map(CheckDef::sql))
                .anyMatch(sql -> sql.contains(name));
    }

    /** Renames an object or moves it, with its sequences, to another schema. */
    void rename(SchemaObject object, ObjectName name) {
        ddl.schema().lock(object);
        SqlRewriter rewriter = ObjectReferences.renaming(object, name, ddl.catalog());
        List<SchemaObject> users = lockUsersOf(object);
        ObjectHandler.of(object).rename(ddl, object, name);
        users.forEach(user -> ObjectHandler.of(user).rewrite(ddl, ddl.current(user), rewriter));
        updateViews(object);
        for (SequenceDef sequence : ddl.catalog().sequencesOf(object)) {
            if (!sequence.name().schema().equals(name.schema())) {
                rename(sequence, new ObjectName(name.schema(), sequence.name().name()));
            }
        }
    }

    /** Rewrites the {@code regnamespace} literals that name a locked schema. */
    void updateSchemaLiterals(String name, String newName) {
        for (SchemaObject user : ddl.catalog().usersOf(ddl.catalog().schemaLiteral(name))) {
            ddl.schema().lock(user);
            ObjectHandler.of(user)
                    .rewrite(
                            ddl,
                            ddl.current(user),
                            new ObjectReferences(ddl.latestNames().forStoredSql(), null) {
                                @Override
                                String schemaName(String schema) {
                                    return schema.equals(name) ? newName : schema;
                                }
                            });
        }
    }

    /** Renames a column of a locked table or view. */
    void renameColumn(SchemaObject relation, int ordinal, String newName) {
        ColumnDef column = relation.columns().get(ordinal);
        viewsUsing(ObjectAddress.column(relation, ordinal))
                .forEach(view -> RelationChange.rejectFieldSelection(view, column.name()));
        if (relation instanceof ViewDef view) {
            ddl.schema().replaceObject(view.withColumn(ordinal, column.withName(newName)));
        } else {
            StoredExpressions.rewrite(
                    ddl.schema(), (TableDef) relation, ordinal, column.withName(newName), new SqlRewriter() {
                        @Override
                        public QualifiedName column(QualifiedName name) {
                            List<Identifier> parts = new ArrayList<>(name.parts());
                            if (name.last().text().equals(column.name())) {
                                parts.set(parts.size() - 1, Identifiers.of(newName));
                            }
                            return new QualifiedName(parts, name.position());
                        }
                    });
        }
        updateViews(relation);
    }

    /**
     * Rewrites the views and unquoted routine bodies on a relation so that they keep their meaning after its name or
     * columns have changed.
     */
    void updateViews(SchemaObject before) {
        rejectCapturedNames(before);
        for (SchemaObject view : viewsUsing(ObjectAddress.of(before))) {
            ddl.schema().lock(view);
            ViewHandler.rewriteQuery(
                    ddl,
                    view,
                    new RelationChange(
                                    before,
                                    ddl.current(before),
                                    Objects.requireNonNull(view.query()).text())
                            .withoutAlias());
        }
        for (SchemaObject user : ddl.catalog().usersOf(ObjectAddress.of(before))) {
            if (user instanceof RoutineDef routine && routine.body().uses().contains(ObjectAddress.of(before))) {
                ddl.schema().lock(routine);
                RelationChange change = new RelationChange(
                        before, ddl.current(before), routine.body().text());
                // The name of the routine or of a parameter may also qualify a name.
                boolean isQualifier = Stream.concat(
                                Stream.of(routine.name().name()),
                                routine.inputs().stream().map(RoutineDef.Parameter::name))
                        .anyMatch(name -> name.equals(before.name().name())
                                || name.equals(change.after().name().name()));
                new RoutineHandler(ObjectType.ROUTINE)
                        .rewrite(ddl, routine, isQualifier ? change : change.withoutAlias());
            }
        }
    }

    /**
     * Rejects a new column name that would change the meaning of a query that selects from a function of the row type.
     * Unlike a table, such a function gets no aliases.
     */
    void rejectCapturedNames(SchemaObject before) {
        SchemaObject after = ddl.catalog().object(before.id());
        List<String> added = after == null
                ? List.of()
                : after.columns().stream()
                        .map(ColumnDef::name)
                        .filter(name -> before.ordinalOf(name) < 0)
                        .toList();
        for (Dependency edge :
                ddl.catalog().dependentsOf(ObjectAddress.of(before).inFunctionResult())) {
            SchemaObject user = ddl.catalog().containerOf(edge.dependent());
            StoredSql sql = user instanceof RoutineDef routine ? routine.body() : user.query();
            for (String name : added) {
                if (sql != null && RelationChange.mayCapture(sql.text(), name)) {
                    throw new TarnException(
                                    ErrorCode.FEATURE_NOT_SUPPORTED,
                                    "cannot give " + before.describe() + " a column \"" + name
                                            + "\" because it would change the meaning of " + user.describe())
                            .withHint("Qualify the name in the query, or recreate the query afterward.");
                }
            }
        }
    }

    private List<SchemaObject> viewsUsing(ObjectAddress address) {
        return ddl.catalog().usersOf(address).stream()
                .filter(user -> user.query() != null)
                .toList();
    }
}
