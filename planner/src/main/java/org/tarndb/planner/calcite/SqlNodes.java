package org.tarndb.planner.calcite;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;

/** Utilities for converting identifiers, source positions and type names to Calcite's syntax tree. */
final class SqlNodes {
    private SqlNodes() {}

    static SqlIdentifier identifier(Identifier name) {
        return new SqlIdentifier(name.text(), SqlPositions.position(name));
    }

    static SqlIdentifier identifier(QualifiedName name) {
        return new SqlIdentifier(
                name.texts(),
                null,
                SqlPositions.position(name),
                name.parts().stream().map(SqlPositions::position).toList());
    }

    static SqlNodeList identifiers(List<Identifier> names, SqlParserPos pos) {
        return new SqlNodeList(names.stream().map(SqlNodes::identifier).toList(), pos);
    }

    /** Returns the unqualified name of every identifier in a statement. */
    static Set<String> collectNames(SqlNode statement) {
        Set<String> names = new HashSet<>();
        statement.accept(new SqlBasicVisitor<Void>() {
            @Override
            public @Nullable Void visit(SqlIdentifier id) {
                names.add(id.names.get(id.names.size() - 1));
                return null;
            }
        });
        return names;
    }
}
