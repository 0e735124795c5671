package org.tarndb.planner.contrib;

import java.util.Map;
import java.util.function.IntPredicate;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.Extension;
import org.tarndb.storage.type.DataType;

/** A trusted extension that has the name and version of its counterpart in PostgreSQL 18. */
abstract class BundledExtension implements Extension {
    private final String name;
    private final String version;
    private final String description;

    BundledExtension(String name, String version, String description) {
        this.name = name;
        this.version = version;
        this.description = description;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String version() {
        return version;
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public boolean isTrusted() {
        return true;
    }

    /** Declares the comparison functions of a type and, unless {@code mark} is empty, operators enclosed in it. */
    static void declareComparisons(Declarations d, DataType type, String mark) {
        Map.<String, IntPredicate>of(
                        "%2$s_eq", order -> order == 0,
                        "%2$s_ne", order -> order != 0,
                        "%1$s<%1$s %2$s_lt", order -> order < 0,
                        "%1$s<=%1$s %2$s_le", order -> order <= 0,
                        "%1$s>%1$s %2$s_gt", order -> order > 0,
                        "%1$s>=%1$s %2$s_ge", order -> order >= 0)
                .forEach((names, test) -> d.scalar(
                        ((mark.isEmpty() ? names.substring(names.indexOf(' ') + 1) : names) + "(%2$s, %2$s) -> boolean")
                                .formatted(mark, type.name()),
                        "Compares in sort order.",
                        a -> test.test(type.compare(a.value(0), a.value(1)))));
    }
}
