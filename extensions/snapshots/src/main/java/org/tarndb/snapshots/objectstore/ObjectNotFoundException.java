package org.tarndb.snapshots.objectstore;

import java.io.IOException;
import java.net.URI;

/** A definite response from the store that an object does not exist. */
public final class ObjectNotFoundException extends IOException {
    private static final long serialVersionUID = 1;

    public ObjectNotFoundException(URI object) {
        super("object \"" + object + "\" does not exist");
    }
}
