package org.tarndb.planner.function;

import java.time.ZoneId;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.type.TextStyle;

/** The session state that SQL functions can read. */
public record SessionInfo(
        String user, SearchPath searchPath, String catalog, ZoneId zone, TextStyle style, SessionServices services) {
    public SessionInfo(String user, SearchPath searchPath, String catalog, ZoneId zone, SessionServices services) {
        this(user, searchPath, catalog, zone, TextStyle.DEFAULT, services);
    }

    public SessionInfo withStyle(TextStyle newStyle) {
        return new SessionInfo(user, searchPath, catalog, zone, newStyle, services);
    }

    public SessionInfo withSearchPath(SearchPath newPath) {
        return new SessionInfo(user, newPath, catalog, zone, style, services);
    }

    public SessionInfo withUser(UserDef newUser) {
        return searchPath.userId() == newUser.id() && user.equals(newUser.name())
                ? this
                : new SessionInfo(newUser.name(), searchPath.withUser(newUser), catalog, zone, style, services);
    }

    public SessionInfo withServices(SessionServices newServices) {
        return new SessionInfo(user, searchPath, catalog, zone, style, newServices);
    }

    public SessionInfo withZone(ZoneId newZone) {
        return new SessionInfo(user, searchPath, catalog, newZone, style, services);
    }

    /** Returns the names of objects as this session reads and prints them. */
    public PgNames names(PgObjects objects) {
        return new PgNames(objects, searchPath(), style().quotesAll());
    }
}
