package org.tarndb.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quartz.CalendarIntervalScheduleBuilder;
import org.quartz.CronScheduleBuilder;
import org.quartz.DisallowConcurrentExecution;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobDataMap;
import org.quartz.JobDetail;
import org.quartz.JobExecutionContext;
import org.quartz.PersistJobDataAfterExecution;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.SimpleScheduleBuilder;
import org.quartz.Trigger;
import org.quartz.TriggerBuilder;
import org.quartz.impl.StdSchedulerFactory;
import org.quartz.impl.calendar.WeeklyCalendar;
import org.quartz.utils.ConnectionProvider;
import org.quartz.utils.DBConnectionManager;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.tarndb.jdbc.TarnDataSource;

/** Runs Quartz's clustered JDBC job store on its unchanged PostgreSQL schema. */
@Tag("slow")
class QuartzTest {
    private static final int FIRINGS = 10;
    private static final CountDownLatch FIRED = new CountDownLatch(FIRINGS);

    /** A job that loses counts unless the store's row locks serialize its executions. */
    @DisallowConcurrentExecution
    @PersistJobDataAfterExecution
    public static final class Counting implements Job {
        @Override
        public void execute(JobExecutionContext context) {
            JobDataMap data = context.getJobDetail().getJobDataMap();
            data.put("count", data.getInt("count") + 1);
            FIRED.countDown();
        }
    }

    private record Connections(DataSource dataSource) implements ConnectionProvider {
        @Override
        public Connection getConnection() throws SQLException {
            return dataSource.getConnection();
        }

        @Override
        public void initialize() {}

        @Override
        public void shutdown() {}
    }

    private static Scheduler scheduler() throws SchedulerException {
        Properties properties = new Properties();
        Map.of(
                        "threadPool.threadCount",
                        "3",
                        "jobStore.class",
                        "org.quartz.impl.jdbcjobstore.JobStoreTX",
                        "jobStore.driverDelegateClass",
                        "org.quartz.impl.jdbcjobstore.PostgreSQLDelegate",
                        "jobStore.dataSource",
                        "tarn",
                        "jobStore.isClustered",
                        "true",
                        "scheduler.idleWaitTime",
                        "1000")
                .forEach((name, value) -> properties.setProperty("org.quartz." + name, value));
        return new StdSchedulerFactory(properties).getScheduler();
    }

    @Test
    @Timeout(60)
    void firesJobsAndKeepsThemAcrossRestart(@TempDir Path directory) throws Exception {
        DataSource dataSource = new TarnDataSource("jdbc:tarn:" + directory + ";sync=off");
        DBConnectionManager.getInstance().addConnectionProvider("tarn", new Connections(dataSource));
        new ResourceDatabasePopulator(new ClassPathResource("org/quartz/impl/jdbcjobstore/tables_postgres.sql"))
                .execute(dataSource);
        JobDetail job = JobBuilder.newJob(Counting.class)
                .usingJobData("count", 0)
                .storeDurably()
                .build();
        Trigger repeating = TriggerBuilder.newTrigger()
                .withSchedule(SimpleScheduleBuilder.simpleSchedule()
                        .withIntervalInMilliseconds(1)
                        .withRepeatCount(FIRINGS - 2))
                .build();
        Trigger yearly = TriggerBuilder.newTrigger()
                .withSchedule(CalendarIntervalScheduleBuilder.calendarIntervalSchedule()
                        .withIntervalInYears(1))
                .build();
        Trigger cron = TriggerBuilder.newTrigger()
                .withSchedule(CronScheduleBuilder.cronSchedule("0 0 0 * * ?"))
                .modifiedByCalendar("weekdays")
                .build();
        try (Connection keepOpen = dataSource.getConnection()) {
            Scheduler first = scheduler();
            try {
                first.addCalendar("weekdays", new WeeklyCalendar(), false, false);
                first.scheduleJob(job, Set.of(repeating, yearly, cron), false);
                first.pauseTrigger(cron.getKey());
                first.start();
                FIRED.await();
            } finally {
                first.shutdown(true);
            }
        }
        Scheduler second = scheduler();
        try {
            assertEquals(
                    FIRINGS, second.getJobDetail(job.getKey()).getJobDataMap().getInt("count"));
            assertEquals(Set.of(yearly, cron), Set.copyOf(second.getTriggersOfJob(job.getKey())));
            assertEquals(Trigger.TriggerState.PAUSED, second.getTriggerState(cron.getKey()));
            assertInstanceOf(WeeklyCalendar.class, second.getCalendar("weekdays"));
            assertTrue(second.deleteJob(job.getKey()));
        } finally {
            second.shutdown(true);
        }
    }
}
