package org.tarndb.txn.matrix;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** The ordered events of one participant. A schedule is an interleaving of several scripts. */
record Script(String name, List<Event> events) {
    Script {
        events = List.copyOf(events);
    }

    /** Returns a builder for the script of the named writer. */
    static Builder builder(String writer) {
        return new Builder(writer, new ArrayList<>());
    }

    record Builder(String writer, List<Event> events) {
        private Builder add(String description, BiConsumer<Simulation, WriterDriver> action) {
            events.add(new Event(writer + ": " + description, simulation -> {
                WriterDriver driver = simulation.writer(writer);
                if (driver != null) {
                    action.accept(simulation, driver);
                }
            }));
            return this;
        }

        Builder statement(Op... ops) {
            return add(
                    List.of(ops).toString(),
                    (simulation, driver) -> simulation.whenIdle(driver, () -> driver.execute(List.of(List.of(ops)))));
        }

        /** Adds one event that runs each operation as a separate statement. */
        Builder statements(List<Op> ops) {
            return add(
                    "separate statements " + ops,
                    (simulation, driver) -> simulation.whenIdle(
                            driver,
                            () -> driver.execute(ops.stream().map(List::of).toList())));
        }

        Builder savepoint() {
            return add("savepoint", (simulation, driver) -> simulation.whenIdle(driver, driver::setSavepoint));
        }

        Builder rollbackToSavepoint() {
            return add(
                    "rollback to savepoint",
                    (simulation, driver) -> simulation.whenIdle(driver, driver::rollbackToSavepoint));
        }

        Builder snapshot() {
            return add("takes its snapshot", (simulation, driver) -> simulation.whenIdle(driver, driver::takeSnapshot));
        }

        Builder rollback() {
            return add("rollback", (simulation, driver) -> simulation.whenIdle(driver, driver::rollback));
        }

        Builder prepare() {
            return add("prepare", (simulation, driver) -> simulation.whenIdle(driver, driver::prepare));
        }

        Builder logWritten() {
            return add(
                    "log written", (simulation, driver) -> simulation.journal().logWritten(driver));
        }

        Builder failJournal() {
            return add(
                    "journal failed",
                    (simulation, driver) -> simulation.journal().failJournal(driver));
        }

        Builder cancelStatement() {
            return add("statement canceled", Simulation::cancelStatement);
        }

        Script build() {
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
