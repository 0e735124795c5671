package org.tarndb.server;

import org.postgresql.ds.PGSimpleDataSource;
import org.tarndb.storage.catalog.UserDef;

/**
 * A data source of the PostgreSQL JDBC driver for an embedded database. It does not pool connections, and requires
 * {@code org.postgresql:postgresql} on the class path.
 *
 * @see InProcessSocketFactory
 */
public final class InProcessDataSource extends PGSimpleDataSource {
    private static final long serialVersionUID = 1;

    /** Creates a data source for a URL of the embedded driver without {@code jdbc:tarn:}, such as {@code mem:app}. */
    public InProcessDataSource(String database) {
        setUrl(InProcessSocketFactory.url(database));
        setUser(UserDef.BUILT_IN.name()); // pgjdbc would send the name of the operating system's user.
    }
}
