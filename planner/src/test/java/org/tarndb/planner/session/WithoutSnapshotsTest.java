package org.tarndb.planner.session;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.txn.snapshot.SnapshotProvider;

class WithoutSnapshotsTest {
    /** An isolated class loader that hides the snapshot provider's service registration. */
    private static final class NoProvider extends URLClassLoader {
        NoProvider(URL[] urls) {
            super(urls, ClassLoader.getPlatformClassLoader());
        }

        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            return name.endsWith(SnapshotProvider.class.getName())
                    ? Collections.emptyEnumeration()
                    : super.getResources(name);
        }
    }

    /** The statements to run inside the isolated class loader. */
    public static final class Script implements Runnable {
        @Override
        public void run() {
            try (InMemoryDatabase db = new InMemoryDatabase();
                    Client client = db.connect()) {
                client.run("CREATE TABLE t (id INT PRIMARY KEY)");
                for (String sql : List.of(
                        "SELECT * FROM snapshot('x')",
                        "PUBLISH TABLE t TO 'x'",
                        "SHOW SNAPSHOTS FROM 'x'",
                        "CREATE TAG a ON 'x'",
                        "DROP TAG a ON 'x'",
                        "EXPIRE SNAPSHOTS FROM 'x' RETAIN 1 VERSIONS")) {
                    String message = String.valueOf(
                            client.fails(ErrorCode.FEATURE_NOT_SUPPORTED, sql).getMessage());
                    if (!message.contains("tarn-snapshots")) {
                        throw new AssertionError(sql + ": " + message);
                    }
                }
            }
        }
    }

    @Test
    void errorNamesMissingExtension() throws ReflectiveOperationException, IOException {
        try (NoProvider loader = new NoProvider(WithoutCalciteTest.classPath())) {
            ((Runnable) loader.loadClass(Script.class.getName())
                            .getConstructor()
                            .newInstance())
                    .run();
        }
    }
}
