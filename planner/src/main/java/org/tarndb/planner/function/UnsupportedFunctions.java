package org.tarndb.planner.function;

import java.util.Map;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The families of PostgreSQL functions and operators that Tarn does not implement. */
final class UnsupportedFunctions {
    /** The types and operations from which PostgreSQL composes names such as {@code int4pl}. */
    private static final String TYPE =
            "(int[248]{1,2}|integer|float[48]{1,2}|numeric|bool|(bp|var)?char|name|text|bytea|(var)?bit|date"
                    + "|time(stamp)?(tz)?|interval|uuid|oid(vector)?|[tcx]id8?|inet|cidr|network|macaddr8?|jsonb?|enum|array"
                    + "|record(_image)?|(multi|int[48]|num|date|ts|tstz)?range|elem|ts(vector|query)|acl(item)?|reg[a-z]+)";

    private static final String OPERATION =
            "((pattern_|(ic)?regex)?(eq|neq?|[lg][te]|cmp)|pli?|mii?|add|su[bp](eq)?|mul|div(_trunc)?|mod|u[mp]|u?minus"
                    + "|uplus|abs|inc|dec|exp|ln|log|power|sqrt|and|x?or|not|sh[lr]|shift(left|right)|(any|con)?cat|len|(ic)?n?like"
                    + "|larger|smaller|contains|contained(_by)?|overlaps?|over(left|right)|adjacent|before|after|union|intersect"
                    + "|canonical|subdiff|hash(_extended)?|sum|avg|(avg_|regr_)?(accum(_inv)?|combine)|(typmod)?(in|out)|send|recv)";

    /** A name pattern for each feature. */
    private static final Map<String, String> FEATURES = Map.of(
            "geometric types",
            "line|lseg|box|polygon|circle|path|area|bound_box|center|diagonal|diameter|height|is(closed|open)"
                    + "|npoints|pclose|popen|radius|slope|width",
            "the functions behind operators, aggregates and types",
            "(bt)?" + TYPE + "{1,2}_?" + OPERATION + "(_?" + TYPE + ")?|hash_?" + TYPE + "(_?extended)?"
                    + "|jsonb?_(array_element|object_field)(_text)?|jsonb_delete|(not)?like|bool(and|or)_statefunc|anytextcat"
                    + "|d(cbrt|exp|log10?|pow|round|sqrt|trunc)|float8_(corr|(covar|regr|stddev|var)_\\w+)|ts_match_\\w+|in_range"
                    + "|tsq_mcontain(s|ed)|mul_d_interval|char|[tcx]id|(int2|oid)vector|acl(item|insert|remove)"
                    + "|(any[a-z]*|int2vector|jsonpath|shell|unknown|void)_?(out|send)|(any_value|(multi)?range_intersect_agg)_transfn",
            "the named functions on money",
            "money|cash_\\w+|cash(larger|smaller)",
            "this PostgreSQL function",
            "pg_\\w+|txid_\\w+|has_\\w+_privilege|to_reg\\w+"
                    + "|erfc?|l?gamma|array_(sample|shuffle)|to_ascii|current_query|(icu_)?unicode_(version|assigned)"
                    + "|brin_(de)?summarize_\\w+|gin_clean_pending_list|getpgusername|similar_escape"
                    + "|system_user|amvalidate|currtid2|satisfies_hash_partition|binary_upgrade_\\w+",
            "the comparison of rows by their binary images",
            "\\*(=|<>|<=?|>=?)",
            "XML",
            "xml\\w*|xpath\\w*|(cursor|database|query|schema|table)_to_xml\\w*");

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
