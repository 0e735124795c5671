package org.tarndb.planner.function;

import java.time.ZoneId;
import org.tarndb.storage.catalog.SearchPath;

/** The session state that SQL functions can read. */
public record SessionInfo(String user, SearchPath searchPath, String catalog, ZoneId zone, SessionServices services) {
    public SessionInfo withSearchPath(SearchPath newPath) {
        return new SessionInfo(user, newPath, catalog, zone, services);
    }

    public SessionInfo withUser(String name) {
        return new SessionInfo(name, searchPath.withUser(name), catalog, zone, services);
    }

    public SessionInfo withZone(ZoneId newZone) {
        return new SessionInfo(user, searchPath, catalog, newZone, services);
    }
}
