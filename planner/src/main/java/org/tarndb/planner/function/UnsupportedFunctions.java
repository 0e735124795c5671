package org.tarndb.planner.function;

import java.util.Map;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The families of PostgreSQL functions and operators that Tarn does not implement. */
final class UnsupportedFunctions {
    /** A name pattern for each feature. */
    private static final Map<String, String> FEATURES = Map.of(
            "geometric types",
            "point|line|lseg|box|polygon|circle",
            "this PostgreSQL function",
            "pg_\\w+|txid_\\w+|has_\\w+_privilege|to_reg\\w+|hashtext\\w*"
                    + "|erfc?|l?gamma|array_(sample|shuffle)|timeofday|to_ascii",
            "the comparison of rows by their binary images",
            "\\*(=|<>|<=?|>=?)",
            "large objects",
            "lo_\\w+|lo(read|write)",
            "XML",
            "xml\\w+|xpath\\w*");

    private UnsupportedFunctions() {}

    /** Throws FEATURE_NOT_SUPPORTED if a name belongs to one of the families. */
    static void reject(String name) {
        FEATURES.forEach((feature, pattern) -> {
            if (name.matches(pattern)) {
                throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, name + " is not supported")
                        .withDetail("Tarn does not implement " + feature + ".");
            }
        });
    }
}
