package org.tarndb.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.LocalDate;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.batch.core.BatchStatus;
import org.springframework.batch.core.configuration.support.MapJobRegistry;
import org.springframework.batch.core.job.Job;
import org.springframework.batch.core.job.builder.JobBuilder;
import org.springframework.batch.core.job.parameters.JobParameters;
import org.springframework.batch.core.job.parameters.JobParametersBuilder;
import org.springframework.batch.core.launch.JobInstanceAlreadyCompleteException;
import org.springframework.batch.core.launch.support.TaskExecutorJobOperator;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.repository.support.JdbcJobRepositoryFactoryBean;
import org.springframework.batch.core.step.Step;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.infrastructure.item.database.builder.JdbcBatchItemWriterBuilder;
import org.springframework.batch.infrastructure.item.database.builder.JdbcCursorItemReaderBuilder;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.tarndb.junit.TarnDatabase;

/** Runs a Spring Batch job on the unchanged PostgreSQL schema of its job repository. */
@TarnDatabase
class SpringBatchTest {
    private static final Logger BATCH_LOG = Logger.getLogger("org.springframework.batch");

    @BeforeAll
    static void silenceExpectedFailure() {
        BATCH_LOG.setLevel(Level.OFF);
    }

    @Test
    void restartsFailedJobAfterLastCommittedChunk(DataSource dataSource) throws Exception {
        restartFailedJob(new JdbcJobRepositoryFactoryBean(), dataSource);
    }

    @Test
    @Tag("slow")
    @TarnDatabase(driver = TarnDatabase.Driver.POSTGRESQL)
    void detectsDatabaseThroughPostgresDriver(DataSource dataSource) throws Exception {
        restartFailedJob(new JdbcJobRepositoryFactoryBean(), dataSource);
    }

    private static void restartFailedJob(JdbcJobRepositoryFactoryBean factory, DataSource dataSource) throws Exception {
        new ResourceDatabasePopulator(new ClassPathResource("org/springframework/batch/core/schema-postgresql.sql"))
                .execute(dataSource);
        JdbcTemplate jdbc = new JdbcTemplate(dataSource);
        jdbc.execute("CREATE TABLE target (n int PRIMARY KEY CONSTRAINT poison CHECK (n <> 25))");
        JdbcTransactionManager transactions = new JdbcTransactionManager(dataSource);
        factory.setDataSource(dataSource);
        factory.setTransactionManager(transactions);
        factory.afterPropertiesSet();
        JobRepository repository = factory.getObject();
        Step copy = new StepBuilder("copy", repository)
                .<Integer, Integer>chunk(10)
                .transactionManager(transactions)
                .reader(new JdbcCursorItemReaderBuilder<Integer>()
                        .name("numbers")
                        .dataSource(dataSource)
                        .sql("SELECT generate_series(1, 50)")
                        .rowMapper((row, index) -> row.getInt(1))
                        .build())
                .writer(new JdbcBatchItemWriterBuilder<Integer>()
                        .dataSource(dataSource)
                        .sql("INSERT INTO target VALUES (?)")
                        .itemPreparedStatementSetter((n, insert) -> insert.setInt(1, n))
                        .build())
                .build();
        Job job = new JobBuilder("import", repository).start(copy).build();
        TaskExecutorJobOperator operator = new TaskExecutorJobOperator();
        operator.setJobRepository(repository);
        operator.setJobRegistry(new MapJobRegistry());
        operator.afterPropertiesSet();
        JobParameters parameters =
                new JobParametersBuilder().addLocalDate("day", LocalDate.EPOCH).toJobParameters();

        assertEquals(BatchStatus.FAILED, operator.start(job, parameters).getStatus());
        assertEquals(20, jdbc.queryForObject("SELECT count(*) FROM target", Integer.class));
        jdbc.execute("ALTER TABLE target DROP CONSTRAINT poison");
        assertEquals(BatchStatus.COMPLETED, operator.start(job, parameters).getStatus());
        assertEquals(50, jdbc.queryForObject("SELECT count(*) FROM target", Integer.class));
        assertEquals(
                List.of(20, 30),
                jdbc.queryForList(
                        "SELECT write_count FROM batch_step_execution ORDER BY step_execution_id", Integer.class));
        assertThrows(JobInstanceAlreadyCompleteException.class, () -> operator.start(job, parameters));
    }
}
