package org.tarndb.benchmarks;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Index;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.hibernate.SessionFactory;
import org.hibernate.jpa.HibernatePersistenceConfiguration;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** The throughput of Hibernate on in-memory Tarn and H2 databases, with default settings. */
@State(Scope.Benchmark)
@Fork(value = 1, jvmArgsAppend = "-Dorg.jboss.logging.provider=slf4j")
@Warmup(iterations = 12, time = 2)
@Measurement(iterations = 6, time = 2)
public class HibernateBenchmark {
    @Param({"tarn", "h2"})
    public String engine = "tarn";

    @Param("10000")
    public int rows;

    private SessionFactory factory;

    @Entity(name = "Product")
    @Table(indexes = @Index(columnList = "name"))
    public static class Product {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        long id;

        @Version
        int version;

        String name = "";
        BigDecimal price = BigDecimal.TEN;
        Instant created = Instant.EPOCH;
    }

    @Setup
    public void open() {
        factory = new HibernatePersistenceConfiguration("benchmark")
                .jdbcUrl("jdbc:" + engine + ":mem:hibernate")
                .managedClass(Product.class)
                .property("hibernate.hbm2ddl.auto", "create-drop")
                .createEntityManagerFactory();
        for (int i = 0; i < rows; i++) {
            create();
        }
    }

    @TearDown
    public void close() {
        factory.close();
    }

    /** Creates, reads, updates and deletes an entity, in four transactions. */
    @Benchmark
    public Product crud() {
        long id = create();
        Product product = factory.fromTransaction(session -> session.find(Product.class, id));
        factory.inTransaction(session -> session.find(Product.class, id).price = BigDecimal.ONE);
        factory.inTransaction(session -> session.remove(session.find(Product.class, id)));
        return product;
    }

    @Benchmark
    public List<Product> queryPage() {
        return factory.fromTransaction(
                session -> session.createQuery("from Product where name >= :name order by name", Product.class)
                        .setParameter("name", randomName())
                        .setMaxResults(10)
                        .getResultList());
    }

    private long create() {
        Product product = new Product();
        product.name = randomName();
        factory.inTransaction(session -> session.persist(product));
        return product.id;
    }

    private String randomName() {
        return "product " + ThreadLocalRandom.current().nextInt(rows);
    }
}
