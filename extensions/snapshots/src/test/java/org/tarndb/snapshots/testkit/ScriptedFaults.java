package org.tarndb.snapshots.testkit;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tarndb.snapshots.objectstore.NotWrittenException;
import org.tarndb.snapshots.testkit.StoreCall.Operation;

/**
 * Rule-based fault injection that also records calls. A rule matches an operation and a substring of its target, and
 * fires a set number of times. Call indexes are zero-based and count from when the rule is added. Not thread-safe.
 */
public final class ScriptedFaults implements StoreFaults {
    /** A repeat count for rules that never expire. */
    public static final int ALWAYS = Integer.MAX_VALUE;

    /** An action that runs when a rule fires. */
    @FunctionalInterface
    public interface Action {
        void run() throws IOException;
    }

    private static final class Rule {
        final Operation operation;
        final String targetPart;
        final boolean after;
        final Action action;
        int times;

        Rule(Operation operation, String targetPart, boolean after, int times, Action action) {
            this.operation = operation;
            this.targetPart = targetPart;
            this.after = after;
            this.times = times;
            this.action = action;
        }
    }

    private final List<Rule> rules = new ArrayList<>();
    private final List<StoreCall> calls = new ArrayList<>();
    private int crashAt = -1;
    private boolean crashAfter;
    private boolean dead;

    /** Fails matching calls before they take effect. */
    public ScriptedFaults fail(Operation operation, String targetPart, int times) {
        return before(operation, targetPart, times, () -> {
            throw new IOException("injected failure");
        });
    }

    /** Fails matching calls with {@link NotWrittenException}. */
    public ScriptedFaults reject(Operation operation, String targetPart, int times) {
        return before(operation, targetPart, times, () -> {
            throw rejection();
        });
    }

    private static IOException rejection() {
        return new NotWrittenException("injected rejection", new IOException("read-only"));
    }

    /** Fails matching calls after they take effect. */
    public ScriptedFaults loseResponse(Operation operation, String targetPart, int times) {
        rules.add(new Rule(operation, targetPart, true, times, () -> {
            throw new IOException("injected lost response");
        }));
        return this;
    }

    /** Runs an action before matching calls. */
    public ScriptedFaults before(Operation operation, String targetPart, int times, Action action) {
        rules.add(new Rule(operation, targetPart, false, times, action));
        return this;
    }

    /** Runs an action once, after a matching call takes effect and before it returns. */
    public ScriptedFaults after(Operation operation, String targetPart, Action action) {
        rules.add(new Rule(operation, targetPart, true, 1, action));
        return this;
    }

    /** Crashes the process before or after the call at an index. */
    public void crashAt(int call, boolean after) {
        crashAt = calls.size() + call;
        crashAfter = after;
    }

    /** Fails the call at an index before it takes effect. */
    public void failAt(int call) {
        atCall(call, false, List.of(Operation.values()), () -> new IOException("injected failure"));
    }

    /** Fails the call at an index after it takes effect. */
    public void loseResponseAt(int call) {
        atCall(call, true, List.of(Operation.values()), () -> new IOException("injected lost response"));
    }

    /** Fails the call at an index with {@link NotWrittenException} if it is a write. */
    public void rejectAt(int call) {
        List<Operation> writes =
                Stream.of(Operation.values()).filter(Operation::isWrite).toList();
        atCall(call, false, writes, ScriptedFaults::rejection);
    }

    private void atCall(int call, boolean after, List<Operation> operations, Supplier<IOException> failure) {
        int number = calls.size() + call + 1;
        Action action = () -> {
            if (calls.size() == number) {
                throw failure.get();
            }
        };
        for (Operation operation : operations) {
            rules.add(new Rule(operation, "", after, ALWAYS, action));
        }
    }

    public void clear() {
        rules.clear();
    }

    /** Returns all attempted calls in order. */
    public List<StoreCall> calls() {
        return calls;
    }

    public long count(Operation operation) {
        return calls.stream().filter(call -> call.operation() == operation).count();
    }

    @Override
    public void before(StoreCall call) throws IOException {
        if (dead) {
            throw new SimulatedCrash("dead");
        }
        calls.add(call);
        if (calls.size() - 1 == crashAt && !crashAfter) {
            dead = true;
            throw new SimulatedCrash("before " + call);
        }
        fireRules(call, false);
    }

    @Override
    public void after(StoreCall call) throws IOException {
        fireRules(call, true);
        if (calls.size() - 1 == crashAt && crashAfter) {
            dead = true;
            throw new SimulatedCrash("after " + call);
        }
    }

    private void fireRules(StoreCall call, boolean after) throws IOException {
        List<Action> actions = new ArrayList<>();
        for (Iterator<Rule> iterator = rules.iterator(); iterator.hasNext(); ) {
            Rule rule = iterator.next();
            if (rule.after == after
                    && rule.operation == call.operation()
                    && call.target().contains(rule.targetPart)) {
                if (rule.times != ALWAYS && --rule.times == 0) {
                    iterator.remove();
                }
                actions.add(rule.action);
            }
        }
        for (Action action : actions) {
            action.run();
        }
    }
}
