package org.tarndb.parser.ast.type;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;

/**
 * A data type name with synonyms resolved. For example, INT becomes INTEGER and TEXT becomes VARCHAR.
 *
 * @param precision the decimal precision, string length or number of fractional second digits, or null if omitted
 * @param scale the decimal scale, or null if omitted
 * @param withTimeZone whether WITH TIME ZONE is specified
 * @param interval the qualifier of an INTERVAL type, or null
 */
public record TypeName(
        Kind kind,
        @Nullable Integer precision,
        @Nullable Integer scale,
        boolean withTimeZone,
        @Nullable IntervalQualifier interval,
        Position position)
        implements Node {

    public enum Kind {
        BOOLEAN,
        TINYINT,
        SMALLINT,
        INTEGER,
        BIGINT,
        REAL,
        DOUBLE,
        DECIMAL,
        CHAR,
        VARCHAR,
        BINARY,
        VARBINARY,
        DATE,
        TIME,
        TIMESTAMP,
        INTERVAL,
        UUID
    }
}
