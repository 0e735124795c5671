package org.tarndb.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quartz.Scheduler;
import org.quartz.impl.calendar.HolidayCalendar;
import org.quartz.impl.jdbcjobstore.PostgreSQLDelegate;
import org.quartz.impl.jdbcjobstore.StdJDBCDelegate;
import org.springframework.batch.core.BatchStatus;
import org.springframework.batch.core.job.Job;
import org.springframework.batch.core.job.builder.JobBuilder;
import org.springframework.batch.core.job.parameters.JobParameters;
import org.springframework.batch.core.launch.JobOperator;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.infrastructure.repeat.RepeatStatus;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.liquibase.autoconfigure.LiquibaseAutoConfiguration;
import org.springframework.boot.session.autoconfigure.SessionAutoConfiguration;
import org.springframework.boot.session.jdbc.autoconfigure.JdbcSessionAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.SimpleJdbcCall;
import org.springframework.jdbc.core.simple.SimpleJdbcInsert;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;
import org.springframework.session.jdbc.JdbcIndexedSessionRepository;
import org.springframework.transaction.PlatformTransactionManager;
import org.tarndb.console.TarnConsole;

/** Tests of complete applications. */
@Tag("slow")
@Isolated("Applications that start concurrently race to configure Logback")
class TarnAutoConfigurationTest {
    @Test
    void initializesInMemoryDatabaseForEveryModule() throws Exception {
        String url = runEveryModule("embedded");
        assertThrows(SQLException.class, () -> DriverManager.getConnection(url + ";create=false"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:tarn:mem:", "jdbc:tarn:mem:;lock_timeout=1s"})
    void pooledConnectionsShareUnnamedDatabase(String url) {
        new ApplicationContextRunner()
                .withPropertyValues("spring.datasource.url=" + url)
                .withConfiguration(
                        AutoConfigurations.of(TarnAutoConfiguration.class, DataSourceAutoConfiguration.class))
                .run(context -> {
                    try (Connection first = context.getBean(DataSource.class).getConnection();
                            Connection second =
                                    context.getBean(DataSource.class).getConnection()) {
                        first.createStatement().execute("CREATE TABLE note (id int)");
                        assertTrue(second.createStatement().execute("TABLE note"));
                    }
                });
    }

    @Test
    void resolvesFlywayVendorAsPostgresql(@TempDir Path directory) throws Exception {
        Files.writeString(
                Files.createDirectory(directory.resolve("postgresql")).resolve("V1__t.sql"),
                "CREATE TABLE t AS SELECT 7 AS n");
        ApplicationContextRunner runner = new ApplicationContextRunner()
                .withPropertyValues("spring.flyway.locations=filesystem:" + directory + "/{vendor}")
                .withConfiguration(
                        AutoConfigurations.of(DataSourceAutoConfiguration.class, FlywayAutoConfiguration.class));
        runner.withConfiguration(AutoConfigurations.of(TarnAutoConfiguration.class))
                .run(context -> assertEquals(
                        7, new JdbcTemplate(context.getBean(DataSource.class)).queryForObject("TABLE t", int.class)));
        runner.withPropertyValues(
                        "spring.datasource.url=jdbc:tarn:" + directory.resolve("db"),
                        "spring.datasource.driver-class-name=org.tarndb.jdbc.TarnDriver")
                .run(context ->
                        assertTrue(context.getStartupFailure().getMessage().contains("Replace {vendor}")));
    }

    /** The expected values are those of pgjdbc with PostgreSQL. */
    @Test
    void simpleJdbcCallPassesArguments() throws Exception {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:")) {
            JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
            jdbc.execute("""
                    CREATE TABLE log AS SELECT generate_series(1, 100) AS age;
                    CREATE FUNCTION purge(keep_days int DEFAULT 7) RETURNS bigint LANGUAGE sql
                        AS 'WITH d AS (DELETE FROM log WHERE age > keep_days RETURNING 1) SELECT count(*) FROM d';
                    CREATE PROCEDURE purge_more(keep_days int DEFAULT 7) LANGUAGE sql
                        AS 'DELETE FROM log WHERE age > keep_days';
                    CREATE PROCEDURE twice(INOUT n int) LANGUAGE sql AS 'SELECT 2 * n';
                    CREATE FUNCTION divide(a int, b int, OUT q int, OUT r int) LANGUAGE sql AS 'SELECT a / b, a % b';
                    CREATE SCHEMA app;
                    CREATE FUNCTION app.greet(text DEFAULT 'nobody') RETURNS text RETURN 'hello ' || $1
                    """);
            assertEquals(
                    10L,
                    new SimpleJdbcCall(jdbc)
                            .withFunctionName("purge")
                            .executeFunction(Long.class, Map.of("keep_days", 90)));
            new SimpleJdbcCall(jdbc).withProcedureName("purge_more").execute(Map.of("keep_days", 80));
            assertEquals(80, jdbc.queryForObject("SELECT count(*) FROM log", int.class));
            assertEquals(
                    Map.of("n", 6),
                    new SimpleJdbcCall(jdbc).withProcedureName("twice").execute(3));
            assertEquals(
                    Map.of("q", 3, "r", 1),
                    new SimpleJdbcCall(jdbc).withProcedureName("divide").execute(Map.of("a", 7, "b", 2)));
            assertEquals(
                    "hello Ada",
                    new SimpleJdbcCall(jdbc)
                            .withSchemaName("app")
                            .withFunctionName("greet")
                            .executeFunction(String.class, "Ada"));
            jdbc.execute("CREATE TABLE item (id serial PRIMARY KEY, name text)");
            assertEquals(
                    1,
                    new SimpleJdbcInsert(jdbc)
                            .withTableName("item")
                            .usingGeneratedKeyColumns("id")
                            .executeAndReturnKey(Map.of("name", "a")));
        }
    }

    @Test
    void switchesToPostgresDriver() throws Exception {
        assertTrue(runEveryModule("postgresql").startsWith("jdbc:postgresql:"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"org.postgresql", "org.tarndb.server"})
    void namesMissingDependencies(String hiddenPackage) {
        new ApplicationContextRunner()
                .withClassLoader(new FilteredClassLoader(hiddenPackage))
                .withPropertyValues("tarn.driver=postgresql")
                .withConfiguration(
                        AutoConfigurations.of(TarnAutoConfiguration.class, DataSourceAutoConfiguration.class))
                .run(context ->
                        assertTrue(context.getStartupFailure().getMessage().contains("org.tarndb:tarn-server")));
    }

    /** Returns the URL of the application's pool. */
    private static String runEveryModule(String driver) throws Exception {
        String url;
        try (ConfigurableApplicationContext context = SpringApplication.run(
                TestApplication.class,
                "--spring.quartz.job-store-type=jdbc",
                "--tarn.driver=" + driver,
                "--spring.quartz.properties.org.quartz.jobStore.driverDelegateClass="
                        + (driver.equals("embedded") ? StdJDBCDelegate.class : PostgreSQLDelegate.class).getName())) {
            url = context.getBean(HikariDataSource.class).getJdbcUrl();
            assertEquals(0, context.getBean(Tickets.class).count());
            assertEquals(1, context.getBean(Notes.class).count());
            assertEquals(SQLDialect.POSTGRES, context.getBean(DSLContext.class).dialect());
            assertTrue(context.getBean(MeterRegistry.class)
                            .get("tarn.transactions.commits")
                            .tag("name", "dataSource")
                            .functionCounter()
                            .count()
                    > 0);

            Scheduler scheduler = context.getBean(Scheduler.class);
            scheduler.addCalendar("holidays", new HolidayCalendar(), false, false);
            assertEquals(List.of("holidays"), scheduler.getCalendarNames());

            JobRepository repository = context.getBean(JobRepository.class);
            Job job = new JobBuilder("job", repository)
                    .start(new StepBuilder("step", repository)
                            .tasklet(
                                    (step, chunk) -> RepeatStatus.FINISHED,
                                    context.getBean(PlatformTransactionManager.class))
                            .build())
                    .build();
            assertEquals(
                    BatchStatus.COMPLETED,
                    context.getBean(JobOperator.class)
                            .start(job, new JobParameters())
                            .getStatus());
            assertEquals(
                    1,
                    context.getBean(JdbcTemplate.class)
                            .queryForList("TABLE batch_job_execution")
                            .size());
        }
        return url;
    }

    @ParameterizedTest
    @CsvSource({"flyway, embedded, true", "flyway, postgresql, true", "liquibase, embedded, false"})
    void setsOnlineDdlOnlyForMigrations(String tool, String driver, boolean autoCommit) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        TarnAutoConfiguration.class,
                        DataSourceAutoConfiguration.class,
                        tool.equals("flyway") ? FlywayAutoConfiguration.class : LiquibaseAutoConfiguration.class))
                .withPropertyValues(
                        "tarn.migrations.online-ddl=require",
                        "tarn.driver=" + driver,
                        "spring.datasource.hikari.maximum-pool-size=2",
                        "spring.datasource.hikari.auto-commit=" + autoCommit,
                        "spring.flyway.locations=classpath:online",
                        "spring.liquibase.analytics-enabled=false",
                        "spring.liquibase.change-log=classpath:online/V1__setting.sql")
                .run(context -> {
                    HikariDataSource pool = context.getBean(HikariDataSource.class);
                    try (Connection first = pool.getConnection();
                            Connection second = pool.getConnection()) {
                        for (Connection connection : List.of(first, second)) {
                            assertEquals(
                                    "require off",
                                    new JdbcTemplate(new SingleConnectionDataSource(connection, true))
                                            .queryForObject(
                                                    "SELECT value || ' ' || current_setting('online_ddl') FROM setting",
                                                    String.class));
                        }
                    }
                });
    }

    @Test
    void keepsPooledConnectionAfterUnsupportedFeature() {
        new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(TarnAutoConfiguration.class, DataSourceAutoConfiguration.class))
                .run(context -> {
                    try (Connection connection =
                            context.getBean(HikariDataSource.class).getConnection()) {
                        assertThrows(SQLFeatureNotSupportedException.class, connection::createSQLXML);
                        assertFalse(connection.isClosed());
                    }
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"embedded", "postgresql"})
    void startsConsoleOnlyOnRequestAndOutsideThePool(String driver) {
        ApplicationContextRunner runner = new ApplicationContextRunner()
                .withPropertyValues("tarn.driver=" + driver)
                .withConfiguration(
                        AutoConfigurations.of(TarnAutoConfiguration.class, DataSourceAutoConfiguration.class));
        runner.run(context -> assertFalse(context.containsBean("tarnConsole")));
        runner.withPropertyValues("tarn.console.enabled=true", "tarn.console.read-only=true")
                .run(context -> {
                    HikariDataSource pool = context.getBean(HikariDataSource.class);
                    new JdbcTemplate(pool).execute("CREATE TABLE note (id int)");
                    URI address = context.getBean(TarnConsole.class).address();
                    String session = post(address, "open", "none", "").split("\"")[3];
                    assertTrue(post(address, "run", session, "DELETE FROM note").contains("25006"));
                    assertEquals(0, pool.getHikariPoolMXBean().getActiveConnections());
                });
        runner.withPropertyValues("tarn.console.enabled=true")
                .withClassLoader(new FilteredClassLoader("org.tarndb.console"))
                .run(context ->
                        assertTrue(context.getStartupFailure().getMessage().contains("org.tarndb:tarn-console")));
    }

    private static String post(URI console, String action, String session, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(console.resolve("/api/" + action))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Origin", "http://" + console.getAuthority())
                .header("Authorization", console.getFragment().replace("token=", "Bearer "))
                .header("Tarn-Session", session)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body();
    }

    @Test
    void storesHttpSessions() {
        new WebApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        TarnAutoConfiguration.class,
                        DataSourceAutoConfiguration.class,
                        DataSourceTransactionManagerAutoConfiguration.class,
                        JdbcSessionAutoConfiguration.class,
                        SessionAutoConfiguration.class))
                .run(context -> assertStoresAttribute(
                        (SessionRepository<?>) context.getBean(JdbcIndexedSessionRepository.class)));
    }

    private static <S extends Session> void assertStoresAttribute(SessionRepository<S> sessions) {
        S session = sessions.createSession();
        session.setAttribute("cart", "full");
        sessions.save(session);
        assertEquals(
                "full",
                Objects.requireNonNull(sessions.findById(session.getId())).getAttribute("cart"));
    }

    @Test
    void leavesPersistentDatabaseUninitializedAndClosesIt(@TempDir Path directory) throws Exception {
        Set<Thread> before = tarnThreads();
        try (ConfigurableApplicationContext context =
                SpringApplication.run(TestApplication.class, "--spring.datasource.url=jdbc:tarn:" + directory)) {
            assertEquals(List.of(), context.getBean(JdbcTemplate.class).queryForList("SHOW TABLES"));
            assertFalse(before.containsAll(tarnThreads()));
        }
        for (Thread thread : tarnThreads()) {
            // The pools of other tests' cached contexts can start threads meanwhile.
            if (thread.getName().contains(directory.getFileName().toString())) {
                thread.join(60_000); // A thread is still alive for a moment after its task has ended.
                assertFalse(thread.isAlive(), thread::getName);
            }
        }
        try (FileChannel file = FileChannel.open(directory.resolve("tarn.lock"), StandardOpenOption.WRITE)) {
            assertNotNull(file.tryLock());
        }
    }

    private static Set<Thread> tarnThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("tarn"))
                .collect(Collectors.toSet());
    }
}
