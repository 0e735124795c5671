package org.tarndb.planner.command.ddl;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.parser.ast.statement.Option;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The handler of views. */
final class ViewHandler extends ObjectHandler<ViewDef> {
    ViewHandler() {
        super(ObjectKind.VIEW, ViewDef.class);
    }

    /** Runs an action of ALTER VIEW on a locked view. Returns false if the action does not apply to views. */
    static boolean alter(DdlContext ddl, ViewDef view, AlterTableAction action) {
        if (action instanceof AlterTableAction.SetOptions set && !set.setsPersistence()) {
            ddl.schema().replaceObject(withOptions(view, set.options()));
            return true;
        }
        if (!(action instanceof AlterTableAction.SetDefault || action instanceof AlterTableAction.DropDefault)) {
            return false;
        }
        int ordinal = NameResolver.requireColumn(view, ((AlterTableAction.AlterColumn) action).column());
        ColumnDef column = view.columns().get(ordinal);
        ddl.schema()
                .replaceObject(view.withColumn(
                        ordinal,
                        action instanceof AlterTableAction.SetDefault set
                                ? new ColumnDefinitions(ddl, view.name()).withDefault(column, set.value())
                                : column.withDefault(null)));
        return true;
    }

    /** Returns a view with some options set or reset. */
    static ViewDef withOptions(ViewDef view, List<Option> nodes) {
        Map<String, String> options = new LinkedHashMap<>(view.options());
        nodes.forEach(node -> options.remove(node.name().text()));
        options.putAll(IndexOptions.validate(
                "view", nodes.stream().filter(node -> !node.isReset()).toList()));
        if (options.containsKey(ViewDef.CHECK_OPTION) && view.showsNoColumn()) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "WITH CHECK OPTION is supported only on automatically updatable views");
        }
        return view.withOptions(options);
    }

    @Override
    void dump(ViewDef view, DdlScript script) {
        if (view.extension() != null) {
            return;
        }
        String name = DdlGenerator.name(view);
        script.create(
                view,
                "CREATE VIEW " + name + DdlGenerator.optionalColumnNames(view.columns())
                        + DdlGenerator.options(" WITH ", view.options()) + " AS\n    "
                        + script.ddl.definitions.query(view, false, 0));
        for (ColumnDef column : view.columns()) {
            if (column.expression() != null) {
                script.defer(
                        ObjectAddress.column(view, column.name()).as(ObjectKind.DEFAULT),
                        "ALTER VIEW " + name + " ALTER " + Identifiers.quote(column.name()) + " SET"
                                + script.ddl.defaultClause(view, column));
            }
        }
    }
}
