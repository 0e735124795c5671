package org.tarndb.jdbc.metadata;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.Session;
import org.tarndb.storage.type.SqlType;

/** A query of the system views, with the optional filters of a metadata method. A null filter matches everything. */
final class CatalogQuery {
    private final StringBuilder sql;
    private final List<String> arguments = new ArrayList<>();

    /** Starts a query whose text ends with a WHERE clause. */
    CatalogQuery(String select) {
        this.sql = new StringBuilder(select);
    }

    CatalogQuery where(String condition) {
        sql.append(" AND ").append(condition);
        return this;
    }

    CatalogQuery inCatalog(@Nullable String catalog) {
        return MetadataRows.isOwnCatalog(catalog) ? this : where("false");
    }

    CatalogQuery equal(String column, @Nullable String value) {
        return compare(column + " = ?", value);
    }

    CatalogQuery like(String column, @Nullable String pattern) {
        return compare(column + " LIKE ?", pattern);
    }

    private CatalogQuery compare(String condition, @Nullable String argument) {
        if (argument != null) {
            arguments.add(argument);
            where(condition);
        }
        return this;
    }

    /** Returns all rows in an order. The query does not leave the session in a transaction that it has started. */
    List<@Nullable Object[]> run(Session session, String order) {
        Parameters parameters = new Parameters(arguments.size());
        for (int i = 0; i < arguments.size(); i++) {
            parameters.set(i, SqlType.TEXT, arguments.get(i));
        }
        boolean startsTransaction = !session.autoCommit() && !session.inTransaction();
        try (Rows rows =
                Objects.requireNonNull(session.execute(session.prepare(sql + " ORDER BY " + order), parameters, 0)
                        .rows())) {
            List<@Nullable Object[]> all = new ArrayList<>();
            while (rows.next()) {
                all.add(rows.toArray());
            }
            return all;
        } finally {
            if (startsTransaction) {
                session.rollback();
            }
        }
    }
}
