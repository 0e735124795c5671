package org.tarndb.quarkus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quarkus.hibernate.orm.PersistenceUnit;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.reactive.datasource.ReactiveDataSource;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import java.time.Instant;
import org.hibernate.Session;
import org.hibernate.exception.ConstraintViolationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@QuarkusTest
@WithTestResource(TarnResource.class)
class ApplicationTest {
    @Inject
    EntityManager postgresql;

    @Inject
    @PersistenceUnit("embedded")
    EntityManager embedded;

    @Inject
    @ReactiveDataSource("vertx")
    Pool reactive;

    @Test
    void worksWithPgjdbcInProcess() {
        storeAndQuery(postgresql, "jdbc:postgresql:");
    }

    @Test
    void worksWithEmbeddedDriver() {
        storeAndQuery(embedded, "jdbc:tarn:");
    }

    private static void storeAndQuery(EntityManager entities, String urlPrefix) {
        QuarkusTransaction.requiringNew().run(() -> entities.persist(new Fruit()));
        assertThrows(
                ConstraintViolationException.class,
                () -> QuarkusTransaction.requiringNew().run(() -> {
                    entities.persist(new Fruit());
                    entities.flush();
                }));
        QuarkusTransaction.requiringNew().run(() -> {
            Fruit fruit = entities.createQuery("from Fruit", Fruit.class)
                    .setLockMode(LockModeType.PESSIMISTIC_WRITE)
                    .getSingleResult();
            assertEquals(Instant.EPOCH, fruit.picked);
            // A join needs Calcite, which generates and loads classes.
            assertEquals(
                    1L,
                    entities.createQuery(
                                    "select count(*) from Fruit a join Fruit b on a.name = b.name group by b.picked",
                                    Long.class)
                            .getSingleResult());
            String url = entities.unwrap(Session.class)
                    .doReturningWork(connection -> connection.getMetaData().getURL());
            assertEquals(urlPrefix, url.substring(0, urlPrefix.length()));
        });
    }

    @Test
    void reactiveClientConnectsToContainer() {
        assertEquals(
                "test 7",
                reactive.preparedQuery("SELECT current_database() || ' ' || $1::int")
                        .executeAndAwait(Tuple.of(7))
                        .iterator()
                        .next()
                        .getString(0));
    }
}
