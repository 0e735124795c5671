package org.tarndb.planner.session;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.function.search.Analyzer;
import org.tarndb.planner.function.search.Configuration;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.catalog.TriggerDef.BuiltIn;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.RegconfigType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.txn.statement.TriggerEvaluator.Call;

/** The built-in trigger functions. */
final class BuiltInTriggers {
    private BuiltInTriggers() {}

    /** Returns the row to write, or null to skip it. */
    static @Nullable Object @Nullable [] call(BuiltIn function, Call call, StatementContext context) {
        @Nullable Object[] row = call.newRow();
        boolean suppresses = function == BuiltIn.SUPPRESS_REDUNDANT_UPDATES_TRIGGER;
        if (call.trigger().timing() != TriggerDef.Timing.BEFORE
                || row == null
                || (suppresses && call.oldRow() == null)) {
            throw new TarnException(
                    ErrorCode.TRIGGER_PROTOCOL_VIOLATED,
                    function + " must be fired BEFORE " + (suppresses ? "" : "INSERT or ") + "UPDATE and FOR EACH ROW");
        }
        if (!suppresses) {
            return updateVector(function, call, row, context);
        }
        // An update counts if it changes how some value is stored, as from 1.0 to 1.00.
        RowLayout layout = ((TableDef) call.relation()).layout();
        return Arrays.equals(layout.encode(Objects.requireNonNull(call.oldRow())), layout.encode(row)) ? null : row;
    }

    /** Computes a {@code tsvector} column, unless the statement is an update that assigns none of its sources. */
    private static @Nullable Object[] updateVector(
            BuiltIn function, Call call, @Nullable Object[] row, StatementContext context) {
        List<String> arguments = call.trigger().arguments();
        if (arguments.size() < 3) {
            throw new TarnException(
                    ErrorCode.TRIGGER_PROTOCOL_VIOLATED,
                    function + " needs a tsvector column, a configuration and at least one text column");
        }
        int target = column(call, arguments.get(0), TypeKind.TSVECTOR);
        NamedOid configuration;
        if (function == BuiltIn.TSVECTOR_UPDATE_TRIGGER_COLUMN) {
            configuration = (NamedOid) row[column(call, arguments.get(1), TypeKind.REGCONFIG)];
            if (configuration == null) {
                throw new TarnException(
                        ErrorCode.NULL_VALUE_NOT_ALLOWED,
                        "configuration column \"" + arguments.get(1) + "\" must not be null");
            }
        } else if (arguments.get(1).contains(".")) {
            configuration = RegconfigType.named(arguments.get(1));
        } else {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "text search configuration name \"" + arguments.get(1) + "\" must be schema-qualified");
        }
        List<Integer> sources = arguments.stream()
                .skip(2)
                .map(name -> column(call, name, TypeKind.TEXT))
                .toList();
        if (call.oldRow() != null && sources.stream().noneMatch(call.assigned()::contains)) {
            return row;
        }
        Analyzer.Document document = new Analyzer(
                        Configuration.of(configuration),
                        context.cancellation()::throwIfCancelled,
                        context.session().services()::notice)
                .newDocument();
        sources.forEach(source -> document.add((String) Objects.requireNonNullElse(row[source], "")));
        @Nullable Object[] result = row.clone();
        result[target] = document.build();
        return result;
    }

    private static int column(Call call, String name, TypeKind expected) {
        TableDef table = (TableDef) call.relation();
        int ordinal = table.ordinalOf(name);
        if (ordinal < 0) {
            throw new TarnException(ErrorCode.UNDEFINED_COLUMN, "column \"" + name + "\" does not exist");
        }
        TypeKind actual = table.columns().get(ordinal).type().kind();
        if ((actual == TypeKind.VARCHAR ? TypeKind.TEXT : actual) != expected) {
            throw new TarnException(
                    ErrorCode.DATATYPE_MISMATCH, "column \"" + name + "\" is not of type " + expected.sqlName());
        }
        return ordinal;
    }
}
