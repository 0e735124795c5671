package org.tarndb.snapshots.testkit;

import java.io.IOException;

/**
 * Hooks around store calls. Throwing before a call simulates a failure; throwing after it simulates a lost response.
 */
public interface StoreFaults {
    void before(StoreCall call) throws IOException;

    void after(StoreCall call) throws IOException;
}
