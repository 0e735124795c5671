package org.tarndb.snapshots.dynamodb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.tarndb.snapshots.dynamodb.FakeDynamoDb.Fault;
import org.tarndb.snapshots.manifeststore.ManifestStores;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.testkit.Interleavings;

/** Tests the validation and creation of the DynamoDB table. */
class TableInitializerTest {
    private final FakeDynamoDb server = new FakeDynamoDb();

    @AfterEach
    void close() {
        server.close();
    }

    private void open(String options) throws IOException {
        ManifestStores.open("dynamodb:the-table?endpoint=" + server.endpoint() + options, Env.system())
                .close();
    }

    private void assertRejected(String part) {
        IOException error = assertThrows(IOException.class, () -> open("&create=true"));
        assertTrue(String.valueOf(error.getMessage()).contains("the-table"), error::toString);
        assertTrue(String.valueOf(error.getMessage()).contains(part), error::toString);
    }

    @Test
    void createsTableOnlyOnRequest() throws IOException {
        IOException error = assertThrows(IOException.class, () -> open(""));
        for (String part : List.of("the-table", "base_uri (S)", "version (N)", "create=true")) {
            assertTrue(String.valueOf(error.getMessage()).contains(part), error::toString);
        }
        open("&create=true");
        open("");
        open("&create=true");
        assertEquals(
                "PAY_PER_REQUEST",
                server.description("the-table").path("BillingMode").asText());
    }

    @Test
    void waitsForTableBeingCreated() throws IOException {
        open("&create=true");
        ObjectNode description = server.description("the-table");
        description.put("TableStatus", "CREATING").put("NextStatus", "ACTIVE");
        open("");
        assertEquals("ACTIVE", description.path("TableStatus").asText());
    }

    @Test
    void concurrentOpensShareOneTable() throws Exception {
        Interleavings.Action[] openers = new Interleavings.Action[4];
        Interleavings.Action opener = () -> open("&create=true");
        Arrays.fill(openers, opener);
        Interleavings.inParallel(openers);
    }

    @Test
    void toleratesLostCreateTableResponse() throws IOException {
        server.injectFault("CreateTable", 1, Fault.LOST_AFTER);
        open("&create=true");
        assertEquals(2, server.requests("CreateTable"));
    }

    @Test
    void rejectsWrongKeysOrStatus() throws IOException {
        open("&create=true");
        ObjectNode description = server.description("the-table");
        ObjectNode good = description.deepCopy();
        description.withArray("KeySchema").remove(1);
        assertRejected("base_uri (S)");
        description.setAll(good.deepCopy());
        ((ObjectNode) description.withArray("AttributeDefinitions").get(1)).put("AttributeType", "S");
        assertRejected("version (S)");
        description.setAll(good.deepCopy());
        ((ObjectNode) description.withArray("KeySchema").get(0)).put("AttributeName", "id");
        assertRejected("id (");
        description.setAll(good.deepCopy());
        description.put("TableStatus", "DELETING");
        assertRejected("DELETING");
        description.setAll(good);
        open("");
    }

    @Test
    void rejectsGlobalTable() throws IOException {
        open("&create=true");
        server.description("the-table").putArray("Replicas").addObject().put("RegionName", "eu-west-1");
        assertRejected("global table");
    }

    @Test
    void outageIsNotTreatedAsMissingTable() throws IOException {
        server.injectFault("DescribeTable", 1000, Fault.THROTTLED);
        IOException error = assertThrows(IOException.class, () -> open("&create=true"));
        assertTrue(String.valueOf(error.getMessage()).contains("could not read the schema"), error::toString);
        assertEquals(0, server.requests("CreateTable"));
    }
}
