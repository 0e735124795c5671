package org.tarndb.planner.function;

import java.time.ZoneId;

/** The session state that SQL functions can read. */
public record SessionInfo(String user, String schema, String catalog, ZoneId zone, TransactionInfo transactions) {
    public SessionInfo withSchema(String newSchema) {
        return new SessionInfo(user, newSchema, catalog, zone, transactions);
    }

    public SessionInfo withZone(ZoneId newZone) {
        return new SessionInfo(user, schema, catalog, newZone, transactions);
    }
}
