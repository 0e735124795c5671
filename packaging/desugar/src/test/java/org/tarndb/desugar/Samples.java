package org.tarndb.desugar;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/** Lambdas and records of every form, and a list of what they compute. */
public class Samples extends ArrayList<String> implements Supplier<List<Object>> {
    private final List<Object> results = new ArrayList<>();

    private Samples(String first) {
        add(first);
    }

    public Samples() {
        this("first");
    }

    private interface Greeter {
        Greeter FORMAL = name -> "Dear " + name;

        String greet(String name);

        default Greeter twice() {
            return name -> greet(greet(name));
        }
    }

    private record Empty() {}

    private record Mixed(boolean z, char c, byte b, short s, int i, long l, float f, double d, String text) {}

    private record Holder<T>(T value, int[] array) {}

    private class Inner {
        Supplier<String> outerSecret() {
            return Samples.this::secret;
        }
    }

    private String secret() {
        return "secret of " + get(0);
    }

    @Override
    public List<Object> get() {
        addCalls(1L << 40, 0.5, "text", 'c');
        addConversions();
        addRecords();
        return results;
    }

    private void add(Callable<?> action) {
        try {
            results.add(action.call());
        } catch (Exception e) {
            results.add(e.getClass());
        }
    }

    /** Has more lambdas of one shape than a class holds. */
    private void addCalls(long wide, double real, String text, char letter) {
        add(() -> 0);
        add(() -> 1);
        add(() -> 2);
        add(() -> 3);
        add(() -> 4);
        add(() -> 5);
        add(() -> 6);
        add(() -> 7);
        add(() -> 8);
        add(() -> List.of(wide, real, text, letter, size()));
        add(() -> text + wide);
        add(text::length);
        add(this::secret);
        add(super::toString);
        add(new Inner().outerSecret()::get);
        add(() -> Greeter.FORMAL.twice().greet(text));
        add(() -> ((Function<String, Samples>) Samples::new).apply(text).secret());
        add(() -> ((IntFunction<long[]>) long[]::new).apply(3).length);
        add(() -> ((BiFunction<String, String, List<String>>) Arrays::asList).apply("a", "b"));
        add(() -> ((Function<List<String>, Integer>) List::size).apply(this));
        add(() ->
                ((Supplier<Comparator<String>>) Comparator::reverseOrder).get().compare("a", "b"));
        add(() -> ((Supplier<String> & Serializable) () -> text).get());
        Object unused = ((BiFunction<Integer, Integer, Object>)
                        (from, to) -> results.add(subList(from, to).size()))
                .apply(0, 1);
        ((Consumer<Long>) Math::abs).accept(wide);
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private void addConversions() {
        add(() -> ((Function<Character, Integer>) Math::abs).apply('a'));
        add(() -> ((ToLongFunction<Integer>) Long::reverse).applyAsLong(-7));
        add(() -> ((ToIntFunction<List<Character>>) list -> list.get(0)).applyAsInt(List.of('a')));
        add(() -> ((ToIntFunction<Character>) Character::valueOf).applyAsInt('b'));
        add(() -> ((ToIntFunction<Supplier<Character>>) Supplier::get).applyAsInt(() -> 'c'));
        add(() -> ((LongSupplier) "abc"::length).getAsLong());
        add(() -> ((DoubleSupplier) List.of(2.5f).iterator()::next).getAsDouble());
        add(() -> ((IntToDoubleFunction) Math::sqrt).applyAsDouble(9));
        add(() -> ((IntFunction<Boolean>) List.of(3)::contains).apply(3));
        add(() -> ((Function<Boolean, String>) String::valueOf).apply(true));
        add(() -> ((Function<Integer, Integer>) Math::negateExact).apply(null));
        add(() -> ((Function) (Function<String, Integer>) Object::hashCode).apply(1));
    }

    private void addRecords() {
        int[] array = {1};
        List<Object> values = Arrays.asList(
                null,
                new Empty(),
                new Empty(),
                new Mixed(true, 'a', (byte) -1, (short) -2, 3, -4, 0f, Double.NaN, "a"),
                new Mixed(true, 'a', (byte) -1, (short) -2, 3, -4, 0f, Double.NaN, new String("a")),
                new Mixed(true, 'a', (byte) -1, (short) -2, 3, -4, -0f, Double.NaN, "a"),
                new Mixed(true, 'a', (byte) -1, (short) -2, 3, -4 + (1L << 40), 0f, Double.NaN, "a"),
                new Mixed(false, 'a', (byte) -1, (short) -2, 3, -4, 0f, Double.NaN, "a"),
                new Mixed(true, 'a', (byte) -1, (short) -2, 3, -4, 0f, Double.NaN, null),
                new Holder<>(1, null),
                new Holder<>(1, array),
                new Holder<>(1, array),
                new Holder<>(1, array.clone()));
        for (Object left : values) {
            for (Object right : values) {
                add(() -> left.equals(right));
            }
            add(() -> left instanceof Holder<?> ? null : List.of(left.hashCode(), left.toString()));
        }
    }
}
