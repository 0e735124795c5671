package org.tarndb.planner.calcite;

import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.util.Litmus;
import org.tarndb.parser.ast.type.TypeName;
import org.tarndb.planner.analyzer.TypeNames;
import org.tarndb.planner.calcite.schema.TypeMapping;
import org.tarndb.storage.type.SqlType;

final class SqlTypeNames {
    private SqlTypeNames() {}

    static SqlNode typeSpec(TypeName name) {
        SqlParserPos pos = SqlPositions.position(name);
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
