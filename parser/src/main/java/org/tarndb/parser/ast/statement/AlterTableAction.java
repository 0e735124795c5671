package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.type.TypeName;

/** The action of an ALTER TABLE statement. */
public sealed interface AlterTableAction extends Node {

    /** An action of the form {@code ALTER [COLUMN] column ...}. */
    sealed interface AlterColumn extends AlterTableAction {
        Identifier column();
    }

    /** {@code ADD [COLUMN] [IF NOT EXISTS] column [POSITION number]}. */
    record AddColumn(ColumnDefinition column, boolean ifNotExists, @Nullable Integer number, Position position) implements AlterTableAction {}

    /** {@code DROP [COLUMN] [IF EXISTS] column}. */
    record DropColumn(Identifier column, boolean ifExists, DropBehavior behavior, Position position)
            implements AlterTableAction {}

    /** {@code ALTER [COLUMN] column SET DEFAULT value}. */
    record SetDefault(Identifier column, Expression value, Position position) implements AlterColumn {}

    /** {@code ALTER [COLUMN] column DROP DEFAULT}. */
    record DropDefault(Identifier column, Position position) implements AlterColumn {}

    /** {@code ALTER [COLUMN] column SET NOT NULL}. */
    record SetNotNull(Identifier column, Position position) implements AlterColumn {}

    /** {@code ALTER [COLUMN] column DROP NOT NULL}. */
    record DropNotNull(Identifier column, Position position) implements AlterColumn {}

    /** {@code ALTER [COLUMN] column SET DATA TYPE type [USING expression]}. */
    record SetDataType(
            Identifier column, TypeName type, @Nullable Expression using, Position position) implements AlterColumn {}

    /** {@code ALTER [COLUMN] column ADD GENERATED ... AS IDENTITY}. */
    record AddIdentity(Identifier column, ColumnDefinition.Identity identity, Position position)
            implements AlterColumn {}

    /** {@code ALTER [COLUMN] column {SET GENERATED ... | SET option | RESTART} ...}. */
    record AlterIdentity(Identifier column, @Nullable Boolean always, List<SequenceOption> options, Position position)
            implements AlterColumn {
        public AlterIdentity {
            options = List.copyOf(options);
        }
    }

    /** {@code ALTER [COLUMN] column DROP {IDENTITY | EXPRESSION} [IF EXISTS]}. */
    record DropGeneration(Identifier column, boolean identity, boolean ifExists, Position position)
            implements AlterColumn {}

    /** {@code ALTER [COLUMN] column SET EXPRESSION AS (value)}. */
    record SetExpression(Identifier column, Expression value, Position position) implements AlterColumn {}

    /**
     * {@code ALTER [COLUMN] column SET STATISTICS ...}, or another clause that only tunes PostgreSQL's implementation.
     */
    record TuneColumn(Identifier column, ColumnTuning tuning, Position position) implements AlterColumn {}

    /** {@code SET (name = value, ...)}. */
    record SetOptions(List<Option> options, Position position) implements AlterTableAction {
        public SetOptions {
            options = List.copyOf(options);
        }

        /** Returns whether the action is SET LOGGED or SET UNLOGGED. */
        public boolean setsPersistence() {
            return options.get(0).name().text().equals(Option.UNLOGGED);
        }
    }

    /** {@code REPLICA IDENTITY {DEFAULT | FULL | NOTHING}}. The keyword is in upper case, or null for DEFAULT. */
    record SetReplicaIdentity(@Nullable String keyword, Position position) implements AlterTableAction {}

    /** {@code {ENABLE | DISABLE} ROW LEVEL SECURITY} or, with {@code force}, {@code [NO] FORCE ROW LEVEL SECURITY}. */
    record SetRowSecurity(boolean force, boolean on, Position position) implements AlterTableAction {}

    /** {@code RENAME [COLUMN] column TO newName}. */
    record RenameColumn(Identifier column, Identifier newName, Position position) implements AlterTableAction {}

    /** {@code ADD [CONSTRAINT name] ...}. */
    record AddConstraint(TableConstraint constraint, boolean notValid, Position position) implements AlterTableAction {}

    /** {@code ADD [CONSTRAINT name] {UNIQUE | PRIMARY KEY} USING INDEX index}. The name defaults to that of the index. */
    record AddKeyUsingIndex(
            Identifier name,
            boolean primary,
            Identifier index,
            TableConstraint.Deferrability deferrability,
            Position position)
            implements AlterTableAction {}

    /** {@code RENAME CONSTRAINT constraint TO newName}. */
    record RenameConstraint(Identifier constraint, Identifier newName, Position position) implements AlterTableAction {}

    /** {@code ALTER CONSTRAINT name ...}. Without {@code deferrability}, it changes nothing. */
    record AlterConstraint(Identifier name, TableConstraint.@Nullable Deferrability deferrability, Position position)
            implements AlterTableAction {}

    /**
     * {@code {ENABLE [REPLICA | ALWAYS] | DISABLE} TRIGGER {name | ALL | USER}}.
     *
     * @param name null for ALL or USER
     */
    record SetTriggerMode(Mode mode, @Nullable Identifier name, boolean all, Position position)
            implements AlterTableAction {
        public enum Mode {
            ORIGIN,
            REPLICA,
            ALWAYS,
            DISABLED
        }
    }

    /** {@code ATTACH PARTITION table bound}. */
    record AttachPartition(QualifiedName table, Partitioning.Bound bound, Position position)
            implements AlterTableAction {}

    /** {@code DETACH PARTITION table [CONCURRENTLY]}. */
    record DetachPartition(QualifiedName table, boolean concurrently, Position position) implements AlterTableAction {}

    /** {@code VALIDATE CONSTRAINT name}. */
    record ValidateConstraint(Identifier name, Position position) implements AlterTableAction {}

    /** {@code DROP CONSTRAINT [IF EXISTS] name}. */
    record DropConstraint(Identifier name, boolean ifExists, DropBehavior behavior, Position position)
            implements AlterTableAction {}
}
