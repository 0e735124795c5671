package org.tarndb.hibernate;

import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hibernate.boot.model.FunctionContributions;
import org.hibernate.boot.model.TypeContributions;
import org.hibernate.cfg.JdbcSettings;
import org.hibernate.dialect.DatabaseVersion;
import org.hibernate.dialect.PostgreSQLDialect;
import org.hibernate.dialect.PostgreSQLDriverKind;
import org.hibernate.dialect.function.CommonFunctionFactory;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolutionInfo;
import org.hibernate.exception.internal.SQLStateConversionDelegate;
import org.hibernate.exception.spi.SQLExceptionConversionDelegate;
import org.hibernate.exception.spi.ViolatedConstraintNameExtractor;
import org.hibernate.service.ServiceRegistry;
import org.hibernate.sql.ast.SqlAstTranslatorFactory;
import org.hibernate.tool.schema.extract.internal.InformationExtractorJdbcDatabaseMetaDataImpl;
import org.hibernate.tool.schema.extract.spi.ExtractionContext;
import org.hibernate.tool.schema.extract.spi.InformationExtractor;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.jdbc.BlobJdbcType;
import org.hibernate.type.descriptor.jdbc.ClobJdbcType;
import org.hibernate.type.descriptor.jdbc.TimeUtcAsOffsetTimeJdbcType;
import org.hibernate.type.descriptor.jdbc.spi.JdbcTypeRegistry;
import org.jspecify.annotations.Nullable;

/**
 * The Hibernate dialect for Tarn, which is PostgreSQL's without large objects, system columns and a few types.
 * Hibernate selects it automatically.
 */
public class TarnDialect extends PostgreSQLDialect {
    /** For later versions, Hibernate replaces the {@code jsonb} functions with SQL/JSON syntax. */
    private static final DatabaseVersion POSTGRESQL_VERSION = DatabaseVersion.make(15);

    private static final Pattern CONSTRAINT_NAME = Pattern.compile("(?:constraint|index|column) \"([^\"]+)\"");

    public TarnDialect() {
        super(POSTGRESQL_VERSION, PostgreSQLDriverKind.OTHER);
        // RETURNING fetches only the identifier, whereas generated keys include every computed column.
        getDefaultProperties().setProperty(JdbcSettings.USE_GET_GENERATED_KEYS, "false");
    }

    public TarnDialect(DialectResolutionInfo info) {
        this();
        registerKeywords(info);
    }

    @Override
    protected String columnType(int sqlTypeCode) {
        return switch (sqlTypeCode) {
            case SqlTypes.BLOB -> "bytea";
            case SqlTypes.CLOB, SqlTypes.NCLOB -> "text";
            case SqlTypes.TIME_UTC -> super.columnType(SqlTypes.TIME_WITH_TIMEZONE);
            default -> super.columnType(sqlTypeCode);
        };
    }

    @Override
    public void contributeTypes(TypeContributions contributions, ServiceRegistry services) {
        super.contributeTypes(contributions, services);
        JdbcTypeRegistry types = contributions.getTypeConfiguration().getJdbcTypeRegistry();
        types.addDescriptor(BlobJdbcType.MATERIALIZED);
        types.addDescriptor(ClobJdbcType.MATERIALIZED);
        types.addDescriptor(TimeUtcAsOffsetTimeJdbcType.INSTANCE);
        types.addDescriptor(new InetJdbcType());
    }

    @Override
    public void initializeFunctionRegistry(FunctionContributions contributions) {
        super.initializeFunctionRegistry(contributions);
        // The inherited definitions read a CLOB argument as a large object.
        CommonFunctionFactory functions = new CommonFunctionFactory(contributions);
        functions.concat_pipeOperator();
        functions.length_characterLength();
        functions.bitLength();
        functions.octetLength();
        contributions
                .getFunctionRegistry()
                .register("timestampadd", new DurationAddFunction(this, contributions.getTypeConfiguration()));
    }

    @Override
    public SqlAstTranslatorFactory getSqlAstTranslatorFactory() {
        return new CheckingTranslatorFactory(super.getSqlAstTranslatorFactory());
    }

    @Override
    public boolean supportsMaterializedLobAccess() {
        return true;
    }

    /**
     * Creates the type, or adds the missing labels in a schema update, which ignores the failure of the first command.
     * Omits the casts from and to {@code varchar}, because the driver's string parameters are untyped.
     */
    @Override
    public String[] getCreateEnumTypeCommand(String name, String[] values) {
        List<String> commands = new ArrayList<>();
        commands.add(super.getCreateEnumTypeCommand(name, values)[0]);
        for (int i = values.length - 1; i >= 0; i--) {
            String position = i + 1 < values.length ? " before '" + values[i + 1] + "'" : "";
            commands.add("alter type " + name + " add value if not exists '" + values[i] + "'" + position);
        }
        return commands.toArray(String[]::new);
    }

    /** Omits {@code cascade}, because every schema update runs this command and would drop the columns of the type. */
    @Override
    public String[] getDropEnumTypeCommand(String name) {
        return new String[] {"drop type if exists " + name};
    }

    @Override
    public ViolatedConstraintNameExtractor getViolatedConstraintNameExtractor() {
        return error -> {
            Matcher name = CONSTRAINT_NAME.matcher(String.valueOf(error.getMessage()));
            return name.find() ? name.group(1) : null;
        };
    }

    @Override
    public SQLExceptionConversionDelegate buildSQLExceptionConversionDelegate() {
        SQLExceptionConversionDelegate inherited = super.buildSQLExceptionConversionDelegate();
        // Hibernate would otherwise convert by exception class, which loses the kind of constraint.
        SQLExceptionConversionDelegate byState =
                new SQLStateConversionDelegate(this::getViolatedConstraintNameExtractor);
        return (error, message, sql) -> (error instanceof SQLIntegrityConstraintViolationException
                        ? byState
                        : inherited)
                .convert(error, message, sql);
    }

    @Override
    public boolean causesRollback(SQLException error) {
        return String.valueOf(error.getSQLState()).startsWith("40");
    }

    @Override
    public InformationExtractor getInformationExtractor(ExtractionContext context) {
        return new InformationExtractorJdbcDatabaseMetaDataImpl(context);
    }

    @Override
    public @Nullable String rowId(String rowId) {
        return null;
    }

    @Override
    public boolean supportsRecursiveSearchClause() {
        return false;
    }

    @Override
    public boolean supportsRecursiveCycleClause() {
        return false;
    }

    @Override
    public boolean supportsRecursiveCycleUsingClause() {
        return false;
    }
}
