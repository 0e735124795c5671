package org.tarndb.txn.matrix;

import java.util.ArrayList;
import java.util.List;

/** The ordered events of one participant. A schedule is an interleaving of several scripts. */
record Script(String name, List<Event> events) {
    Script {
        events = List.copyOf(events);
    }

    /** Returns a builder for the script of the named writer. */
    static Draft of(String writer) {
        return new Draft(writer, new ArrayList<>());
    }

    record Draft(String writer, List<Event> events) {
        private Draft add(String description, java.util.function.BiConsumer<Scene, SceneWriter> action) {
            events.add(new Event(writer + ": " + description, scene -> {
                SceneWriter driver = scene.writer(writer);
                if (driver != null) {
                    action.accept(scene, driver);
                }
            }));
            return this;
        }

        Draft statement(Op... ops) {
            return add(
                    List.of(ops).toString(),
                    (scene, driver) -> scene.whenIdle(driver, () -> driver.execute(List.of(List.of(ops)))));
        }

        /** Adds one event that runs each operation as a separate statement. */
        Draft statements(List<Op> ops) {
            return add(
                    "separate statements " + ops,
                    (scene, driver) -> scene.whenIdle(
                            driver,
                            () -> driver.execute(ops.stream().map(List::of).toList())));
        }

        Draft savepoint() {
            return add("savepoint", (scene, driver) -> scene.whenIdle(driver, driver::setSavepoint));
        }

        Draft rollbackToSavepoint() {
            return add("rollback to savepoint", (scene, driver) -> scene.whenIdle(driver, driver::rollbackToSavepoint));
        }

        Draft snapshot() {
            return add("takes its snapshot", (scene, driver) -> scene.whenIdle(driver, driver::takeSnapshot));
        }

        Draft rollback() {
            return add("rollback", (scene, driver) -> scene.whenIdle(driver, driver::rollback));
        }

        Draft prepare() {
            return add("prepare", (scene, driver) -> scene.whenIdle(driver, driver::prepare));
        }

        Draft logWritten() {
            return add("log written", (scene, driver) -> scene.journal().logWritten(driver));
        }

        Draft logFailed() {
            return add("log failed", (scene, driver) -> scene.journal().logFailed(driver));
        }

        Draft acknowledged() {
            return add("quorum acknowledges", (scene, driver) -> scene.journal().acknowledge());
        }

        Draft decisionWritten() {
            return add("decision written", (scene, driver) -> scene.journal().logAll());
        }

        Draft timeOut() {
            return add("quorum times out", (scene, driver) -> scene.journal().timeOut());
        }

        Draft cancelStatement() {
            return add("statement canceled", Scene::cancelStatement);
        }

        Script end() {
            return new Script(writer, events);
        }
    }

    /** Returns this script followed by {@code next}. */
    Script then(Script next) {
        List<Event> both = new ArrayList<>(events);
        both.addAll(next.events);
        return new Script(name, both);
    }
}
