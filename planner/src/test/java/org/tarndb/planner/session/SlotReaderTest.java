package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.Env;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.stream.SlotReader;
import org.tarndb.txn.stream.StreamEvent;
import org.tarndb.txn.stream.StreamTransaction;

class SlotReaderTest {
    @Test
    void retainsNoEarlierDefinitions() {
        try (Database database = Database.openInMemory("reader", Env.system(), DatabaseOptions.defaults());
                Client client = new Client(new SqlEngine(database, () -> {}))) {
            client.run("CREATE TABLE t (id int PRIMARY KEY)");
            client.run("CREATE PUBLICATION p FOR ALL TABLES");
            client.run("SELECT * FROM pg_create_logical_replication_slot('s', 'pgoutput')");
            try (SlotReader reader = database.slots().open("s", List.of("p"), 0, 1)) {
                List<WeakReference<?>> relations = new ArrayList<>();
                for (int i = 0; i < 20; i++) {
                    client.run("ALTER TABLE t ADD c" + i + " int");
                    client.run("INSERT INTO t VALUES (" + i + ")");
                    readInsertions(reader, relations);
                }
                assertEquals(20, relations.size());
                System.gc();
                assertTrue(relations.subList(0, 18).stream().allMatch(relation -> relation.refersTo(null)));
            }
        }
    }

    private static void readInsertions(SlotReader reader, List<WeakReference<?>> relations) {
        for (StreamTransaction transaction; (transaction = reader.next()) != null; ) {
            for (StreamEvent event; (event = transaction.next()) != null; ) {
                if (event.kind() == StreamEvent.Kind.INSERT) {
                    relations.add(new WeakReference<>(event.relation()));
                }
            }
        }
    }
}
