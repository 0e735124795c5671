package org.tarndb.planner.function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tarndb.planner.constraint.RowEvaluationContext;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.Declarations.Declaration;
import org.tarndb.planner.function.builtin.BuiltinFunctions;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** Calls every scalar overload with extreme arguments. Each call must return a valid value or fail with a SQL error. */
class FunctionContractTest {
    private static final int CALLS = Integer.getInteger("calls", 60);
    /** Each type uses the samples that it can parse. */
    private static final List<String> SAMPLES = List.of(
            "",
            "0",
            "1",
            "-1",
            "3",
            "0.5",
            "-32768",
            "2147483647",
            "-2147483648",
            "9223372036854775807",
            "-9223372036854775808",
            "1e300",
            "-1e-300",
            "NaN",
            "infinity",
            "-infinity",
            "a😀b",
            "\\",
            "%",
            "%2$*s",
            "(a)|",
            "[",
            "g",
            "hex",
            "UTF8",
            "NFD",
            "Asia/Tokyo",
            "epoch",
            "week",
            "second",
            "millennium",
            "FMS0,9.9th",
            "9RN",
            "9.9EEEE",
            "Y,YYYth-Mon TZ",
            "IYYY IW",
            "J",
            "US CC",
            "2024-02-29",
            "4713-01-01 BC",
            "294000-12-31",
            "5874897-12-31",
            "24:00",
            "178000000 years",
            "-2147483648 days",
            "2562047788 hours",
            "{}",
            "{1,NULL}",
            "[1, null]",
            "{\"a\": {}}",
            "ffffffff-ffff-7fff-bfff-ffffffffffff");

    private final Map<SqlType, List<Literal>> samples = new HashMap<>();
    private final Random random = new Random(1);

    @Test
    @Tag("slow")
    void overloadsHonorTheirDeclarations() {
        Map<String, String> failures = new TreeMap<>();
        for (Signature signature : signatures()) {
            for (int i = 0; i < CALLS; i++) {
                Expr[] arguments = signature.parameters().stream()
                        .map(parameter -> sample(parameter.type()))
                        .toArray(Expr[]::new);
                try {
                    check(signature.name(), arguments);
                } catch (RuntimeException | AssertionError e) {
                    failures.put(signature.name(), signature.name() + Arrays.toString(arguments) + ": " + e);
                }
            }
        }
        assertTrue(failures.isEmpty(), () -> String.join("\n", failures.values()));
    }

    @Test
    void overloadsAreUnique() {
        Set<String> seen = new HashSet<>();
        assertEquals(
                List.of(),
                signatures().stream()
                        .map(signature -> signature.name()
                                + signature.parameters().stream()
                                        .map(Signature.Parameter::type)
                                        .toList())
                        .filter(key -> !seen.add(key))
                        .toList());
    }

    /**
     * Returns the immutable scalar overloads, and the stable ones with several parameters. The others, and those
     * that read the clock, may need a running statement. Internal functions receive only arguments from the binder.
     */
    private static List<Signature> signatures() {
        List<Signature> signatures = new ArrayList<>();
        for (FunctionLibrary library : BuiltinFunctions.LIBRARIES) {
            for (Declaration declaration : Declarations.of(library)) {
                if (declaration.kind == FunctionDefinition.Kind.SCALAR
                        && declaration.volatility != Volatility.VOLATILE
                        && declaration.input != Function.Input.CLOCK
                        && !Signature.isInternal(declaration.signature)) {
                    Signature.parseAll(declaration.signature, null, null).stream()
                            .filter(signature -> declaration.volatility == Volatility.IMMUTABLE
                                    || signature.parameters().size() > 1)
                            .forEach(signatures::add);
                }
            }
        }
        return signatures;
    }

    private static void check(String name, Expr[] arguments) {
        Call call;
        Object result;
        try {
            call = Call.of(name, arguments);
            result = ExprCompiler.compile(call).value(RowEvaluationContext.INSTANCE);
        } catch (TarnException e) {
            assertNotEquals(ErrorCode.INTERNAL_ERROR, e.code(), e.getMessage());
            return;
        }
        assertTrue(result != null || call.nullable(), "undeclared NULL result");
        // As in PostgreSQL, AT TIME ZONE can produce an offset that the input of timetz rejects.
        boolean anyOffset = name.equals("timezone") && call.type().kind().isTimeOfDay();
        if (result != null && call.type().kind() != TypeKind.ROW && !anyOffset) {
            String text = call.type().format(result, ZoneOffset.UTC);
            assertEquals(text, call.type().format(call.type().parse(text, ZoneOffset.UTC), ZoneOffset.UTC));
        }
    }

    private Literal sample(DeclaredType declared) {
        SqlType type = declared instanceof DeclaredType.Concrete concrete
                ? concrete.type()
                : ((DeclaredType.Pseudo) declared).isArray() ? SqlType.array(SqlType.INTEGER) : SqlType.INTEGER;
        List<Literal> values = samples.computeIfAbsent(type, FunctionContractTest::parseSamples);
        return values.get(random.nextInt(values.size()));
    }

    private static List<Literal> parseSamples(SqlType type) {
        List<Literal> values = new ArrayList<>(List.of(Literal.ofNull(type)));
        for (String text : SAMPLES) {
            try {
                values.add(new Literal(type, type.parse(text, ZoneOffset.UTC)));
            } catch (TarnException e) {
                // The sample is meant for another type.
            }
        }
        return values;
    }
}
