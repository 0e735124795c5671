package org.tarndb.planner.command.ddl;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.SetDatabase;
import org.tarndb.planner.analyzer.SettingText;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.DatabaseProperty;

/** Sets a persistent database property as part of the transaction. */
record SetDatabasePlan(SetDatabase node) implements CommandPlan {
    @Override
    public String command() {
        return "SET DATABASE";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        DatabaseProperty property = DatabaseProperty.named(node.name().text());
        String value = SettingText.of(node.name().text(), node.value());
        session.write(scope -> scope.setProperty(property, value));
        return null;
    }
}
