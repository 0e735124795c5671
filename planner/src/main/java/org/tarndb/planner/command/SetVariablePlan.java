package org.tarndb.planner.command;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.SetVariable;
import org.tarndb.planner.analyzer.SettingText;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;

record SetVariablePlan(SetVariable node) implements CommandPlan {
    @Override
    public String command() {
        return "SET";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        String name = node.name().toString();
        session.setVariable(name, SettingText.of(name, node.value()));
        return null;
    }
}
