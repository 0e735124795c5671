package org.tarndb.jdbc;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.Extension;
import org.tarndb.storage.index.KeyQuery;
import org.tarndb.storage.index.OperatorClass;
import org.tarndb.storage.type.DataType;
import org.tarndb.storage.type.SqlType;

/** The extension of a third party, as in {@code docs/guide/writing-an-extension.md}. */
public final class RouteExtension implements Extension {
    record Route(List<String> stops) {
        @Override
        public String toString() {
            return String.join(">", stops);
        }
    }

    private record RouteType(String name, Class<?> javaClass) implements DataType {
        @Override
        public Object parse(String text) {
            if (text.isEmpty()) {
                throw new IllegalArgumentException("A route needs a stop.");
            }
            return new Route(List.of(text.split(">", -1)));
        }

        @Override
        public Object parse(String text, Runnable poll) {
            while (text.equals("endless")) {
                poll.run();
            }
            return parse(text);
        }
    }

    private record Stops(String name, boolean isDefault) implements OperatorClass {
        @Override
        public boolean accepts(SqlType type) {
            return type.shortName().equals("route");
        }

        @Override
        public void keys(SqlType type, Object value, Consumer<byte[]> keys) {
            if (((Route) value).stops().contains("nowhere")) {
                throw new IllegalArgumentException("unknown stop");
            }
            ((Route) value).stops().forEach(stop -> keys.accept(stop.getBytes(StandardCharsets.UTF_8)));
        }

        @Override
        public boolean supports(Operator operator) {
            return operator.is("@>");
        }

        @Override
        public KeyQuery query(Operator operator, List<@Nullable Object> arguments, UnaryOperator<String> settings) {
            return KeyQuery.key(((String) Objects.requireNonNull(arguments.get(1))).getBytes(StandardCharsets.UTF_8));
        }
    }

    @Override
    public String name() {
        return "routes";
    }

    @Override
    public String description() {
        return "Sequences of stops";
    }

    @Override
    public List<String> requires() {
        return List.of("citext");
    }

    @Override
    public List<DataType> types() {
        return List.of(new RouteType("route", Route.class));
    }

    @Override
    public List<OperatorClass> operatorClasses() {
        return List.of(new Stops("route_stop_ops", true));
    }

    @Override
    public void declare(Declarations d) {
        d.scalar(
                "@> stops_at(route, text) -> boolean",
                "Tests for a stop.",
                a -> ((Route) a.value(0)).stops().contains(a.text(1)));
        d.scalar(
                "stop(route, integer) -> citext",
                "One stop.",
                a -> ((Route) a.value(0)).stops().get((int) a.integer(1) - 1));
    }
}
