package org.tarndb.planner.calcite;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.util.Litmus;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.type.TypeName;
import org.tarndb.planner.analyzer.TypeNames;
import org.tarndb.planner.calcite.schema.TypeMapping;
import org.tarndb.storage.type.SqlType;

/** Utilities for converting identifiers, source positions and type names to Calcite's syntax tree. */
final class SqlNodes {
    private SqlNodes() {}

    static SqlIdentifier identifier(Identifier name) {
        return new SqlIdentifier(name.text(), position(name));
    }

    static SqlIdentifier identifier(QualifiedName name) {
        return new SqlIdentifier(
                name.texts(),
                null,
                position(name),
                name.parts().stream().map(SqlNodes::position).toList());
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

    static SqlParserPos position(Node node) {
        Position position = node.position();
        return position.line() == 0 ? SqlParserPos.ZERO : new SqlParserPos(position.line(), position.column());
    }

    static SqlNode typeSpec(TypeName name) {
        SqlParserPos pos = position(name);
        return new SqlDataTypeSpec(new ResolvedTypeName(TypeNames.toSqlType(name), pos), pos);
    }

    /** A type name that Tarn has already resolved, so that Calcite does not interpret it. */
    private static final class ResolvedTypeName extends SqlTypeNameSpec {
        private final SqlType type;

        ResolvedTypeName(SqlType type, SqlParserPos pos) {
            super(new SqlIdentifier(type.toString(), pos), pos);
            this.type = type;
        }

        @Override
        public RelDataType deriveType(SqlValidator validator) {
            return TypeMapping.toCalcite(validator.getTypeFactory(), type, false);
        }

        @Override
        public void unparse(SqlWriter writer, int leftPrec, int rightPrec) {
            writer.print(type.toString());
        }

        @Override
        public boolean equalsDeep(SqlTypeNameSpec other, Litmus litmus) {
            return other instanceof ResolvedTypeName that && type.equals(that.type)
                    ? litmus.succeed()
                    : litmus.fail("{} is not {}", this, other);
        }
    }
}
