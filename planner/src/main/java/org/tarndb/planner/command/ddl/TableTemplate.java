package org.tarndb.planner.command.ddl;

import static java.util.Objects.requireNonNull;
import static org.tarndb.parser.Identifiers.quote;
import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.statement.ColumnTuning.Kind;
import org.tarndb.parser.ast.statement.CreateTable;
import org.tarndb.parser.ast.statement.TableElement.LikeClause;
import org.tarndb.parser.ast.statement.TableElement.LikeClause.Property;
import org.tarndb.planner.catalog.ColumnLabels;
import org.tarndb.planner.catalog.PgTuning;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.Namespace;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.schema.ConstraintEditor;

/** The source of a LIKE clause in CREATE TABLE. */
record TableTemplate(DdlContext ddl, LikeClause clause, SchemaObject source) {

    /** Looks up and locks the source. */
    static TableTemplate of(DdlContext ddl, LikeClause clause) {
        SchemaObject source = ddl.names().find(clause.source());
        if (source == null) {
            throw ddl.names().undefined(clause.source(), ObjectKind.TABLE);
        }
        if (!source.hasRowType()) {
            throw errorAt(clause, ErrorCode.WRONG_OBJECT_TYPE, source.describe() + " is invalid in LIKE clause");
        }
        ddl.schema().lock(source, LockMode.ACCESS_SHARE);
        ddl.schema().onCatalogRead();
        if (source.kind().hasRows()) {
            ddl.latestAuthorizer().require(source, Privilege.SELECT);
        } else {
            ddl.latestAuthorizer().requireOnSchema(source.name().schema(), Privilege.USAGE);
        }
        return new TableTemplate(ddl, clause, ddl.current(source));
    }

    private boolean includes(Property property) {
        return clause.included().contains(property);
    }

    /** Returns a statement with the columns, checks and primary key that the clause stands for. */
    CreateTable expand() {
        DdlGenerator generator = new DdlGenerator(ddl.catalog());
        List<String> elements = new ArrayList<>();
        for (ColumnDef column : source.columns()) {
            elements.add(quote(column.name()) + " " + DdlGenerator.declaredType(column)
                    + (column.nullable() ? "" : " NOT NULL")
                    + valueClause(column, generator.valueSource(source, column)));
        }
        if (source instanceof TableDef table) {
            for (CheckDef check : checks(table)) {
                elements.add(DdlGenerator.constraint(check.name()) + generator.check(table, check));
            }
            if (table.hasPrimaryKey() && includes(Property.INDEXES)) {
                elements.add(generator.primaryKey(table));
            }
        }
        return (CreateTable) new SqlParser().parse("CREATE TABLE t " + DdlGenerator.list(elements.stream()));
    }

    private List<CheckDef> checks(TableDef table) {
        return table.checks().stream()
                .filter(check -> check.notNull() || includes(Property.CONSTRAINTS))
                .toList();
    }

    private String valueClause(ColumnDef column, @Nullable String value) {
        if (value == null) {
            return "";
        }
        if (column.isIdentity()) {
            SequenceDef sequence = requireNonNull(ddl.catalog().sequenceOf(source, column.name()));
            String options = DdlGenerator.sequenceOptions(sequence.options());
            return includes(Property.IDENTITY) ? " " + value + (options.isEmpty() ? "" : " (" + options + ")") : "";
        }
        if (column.isGenerated()) {
            return includes(Property.GENERATED) ? " " + value : "";
        }
        return includes(Property.DEFAULTS) ? DdlGenerator.defaultClause(value) : "";
    }

    /** Copies the indexes, comments and storage settings to the new table. */
    void complete(TableDef copy) {
        for (ColumnDef column : source.columns()) {
            copyComment(ObjectAddress.column(source, column.name()), ObjectAddress.column(copy, column.name()));
            List<String> tuning = new ArrayList<>();
            if (includes(Property.STORAGE)) {
                tuning.addAll(PgTuning.only(column.tuning(), Kind.STORAGE));
            }
            if (includes(Property.COMPRESSION)) {
                tuning.addAll(PgTuning.only(column.tuning(), Kind.COMPRESSION));
            }
            ddl.schema().tuneColumn(ddl.current(copy), copy.ordinalOf(column.name()), tuning);
        }
        if (!(source instanceof TableDef table)) {
            return;
        }
        for (CheckDef check : checks(table)) {
            copyComment(
                    ObjectAddress.of(ObjectKind.CONSTRAINT, table.id(), check.id()),
                    requireNonNull(ddl.catalog().findPart(copy.id(), Namespace.CONSTRAINT, check.name())));
        }
        if (!includes(Property.INDEXES)) {
            return;
        }
        if (table.hasPrimaryKey()) {
            copyComment(ObjectAddress.index(table.primaryKeyIndex()), ObjectAddress.index(copy.primaryKeyIndex()));
        }
        for (IndexDef index : table.indexes()) {
            if (!index.isReplacement() && !index.isOwnedByForeignKey()) {
                copyComment(ObjectAddress.index(index), ObjectAddress.index(copyIndex(table, index, copy)));
            }
        }
    }

    private IndexDef copyIndex(TableDef table, IndexDef index, TableDef copy) {
        int offset = table.columns().isEmpty()
                ? 0
                : copy.ordinalOf(table.columns().get(0).name());
        return copyIndex(ddl, table, index, copy, ordinal -> ordinal + offset);
    }

    /** Creates a copy of an index on another table, given the mapping of the column ordinals. */
    static IndexDef copyIndex(
            DdlContext ddl, TableDef table, IndexDef index, TableDef copy, IntUnaryOperator ordinals) {
        UnaryOperator<ObjectAddress> renumber = used -> used.kind() == ObjectKind.COLUMN && used.id() == 0
                ? ObjectAddress.of(
                        ObjectKind.COLUMN,
                        0,
                        copy.columnNumber(ordinals.applyAsInt(table.ordinalOfNumber(used.part()))))
                : used;
        IndexShape shape = index.shape()
                .withOrdinals(ordinals::applyAsInt)
                .withExpressions(sql -> sql.withAddresses(renumber))
                .withUses(index.shape().uses().stream().map(renumber).toList());
        for (int part = 0; part < shape.columns().size(); part++) {
            shape = shape.withTuning(part, List.of());
        }
        shape.routines(ddl.catalog()).forEach(routine -> ddl.lockUsed(routine, copy.name()));
        ddl.lockKeyObjects(shape.uses(), copy.name());
        Stream<String> labels = Stream.concat(
                shape.declaredColumns().stream()
                        .map(part -> part.expression() == null
                                ? copy.columns().get(part.ordinal()).name()
                                : ColumnLabels.ofIndexKey(new SqlParser().parseExpression(part.expression()))),
                shape.included().stream()
                        .map(ordinal -> copy.columns().get(ordinal).name()));
        ConstraintNames names = new ConstraintNames(copy.name(), ddl.catalog());
        String name = shape.primary()
                ? names.generate(List.of(), "pkey")
                : names.generate(
                        ConstraintNames.distinct(labels),
                        shape.isExclusion() ? "excl" : index.constraint() ? "key" : "idx");
        if (shape.primary()) {
            ConstraintEditor.requireNoPrimaryKey(ddl.current(copy));
        }
        return CreateIndexPlan.trainAndCreate(
                ddl, ddl.current(copy), new IndexSpec(name, shape, index.constraint(), Collections.emptySortedMap()));
    }

    private void copyComment(ObjectAddress from, ObjectAddress to) {
        String text = ddl.catalog().comment(from);
        if (text != null && includes(Property.COMMENTS)) {
            ddl.schema().setComment(to, text);
        }
    }
}
