package org.tarndb.planner.calcite;

import org.apache.calcite.sql.parser.SqlParserPos;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;

final class SqlPositions {
    private SqlPositions() {}

    static SqlParserPos position(Node node) {
        Position position = node.position();
        return position.line() == 0 ? SqlParserPos.ZERO : new SqlParserPos(position.line(), position.column());
    }
}
