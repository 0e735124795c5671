package org.tarndb.benchmarks.compare;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/** The workloads that run in a new JVM, on an empty database and with only its driver on the class path. */
enum ColdStart {
    /** The statements of {@link TestRun}. */
    TEST_RUN,
    /** Two tables, a row in each, a read by key and a join, from opening the database. */
    FIRST_JOIN,
    /** Distinct joins of three tables, each prepared and executed once. The time excludes loading the tables. */
    NEW_PLANS;

    private static final int RUNS = 5;
    private static final int ACCOUNTS = 50_000;
    private static final int BRANCHES = 5_000;

    /**
     * @param megabytes the memory that the main thread has allocated since the JVM started
     * @param classes the classes that the JVM has loaded, including those of the JDK
     */
    record Outcome(double millis, double megabytes, int classes, int checksum) {
        Measurement time(String workload) {
            return new Measurement(workload, "ms", millis, false, List.of((double) checksum)).asCold();
        }
    }

    /** Runs a workload and prints the outcome. The arguments are the workload, the URL and the number of plans. */
    public static void main(String[] args) throws SQLException {
        ColdStart workload = valueOf(args[0]);
        String url = args[1];
        try (Connection loaded = workload == NEW_PLANS ? loadAccounts(url) : null) {
            long start = System.nanoTime();
            try (Connection connection = DriverManager.getConnection(url)) {
                int checksum = switch (workload) {
                    case TEST_RUN -> new TestRun().run(connection);
                    case FIRST_JOIN -> firstJoin(connection);
                    case NEW_PLANS -> newPlans(connection, Integer.parseInt(args[2]));
                };
                double millis = (System.nanoTime() - start) / 1e6;
                int classes = ManagementFactory.getClassLoadingMXBean().getLoadedClassCount();
                ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
                double megabytes = threads.getCurrentThreadAllocatedBytes() / (double) (1 << 20);
                System.out.print(millis + " " + megabytes + " " + classes + " " + checksum);
            }
        }
    }

    /** Reports the results of all workloads. */
    static void measure(Trial trial) throws IOException, InterruptedException {
        int plans = trial.rows / 100;
        Outcome testRun = TEST_RUN.median(trial, plans);
        trial.report(testRun.time("Test run"));
        trial.report(new Measurement("Allocated in a test run", "MB", testRun.megabytes).asCold());
        Outcome join = FIRST_JOIN.median(trial, plans);
        trial.report(join.time("Two tables and the first join"));
        trial.report(new Measurement("Loaded by then", "classes", join.classes).asCold());
        trial.report(NEW_PLANS.median(trial, plans).time(Comparison.format(plans) + " new plans"));
    }

    private Outcome median(Trial trial, int plans) throws IOException, InterruptedException {
        List<Outcome> outcomes = new ArrayList<>();
        for (int i = 0; i < RUNS; i++) {
            outcomes.add(inNewJvm(trial.withNewDatabase(name() + i).target.url(), plans, List.of()));
        }
        outcomes.sort(Comparator.comparingDouble(Outcome::millis));
        return outcomes.get(RUNS / 2);
    }

    Outcome inNewJvm(String url, int plans, List<String> jvmOptions) throws IOException, InterruptedException {
        Process process = Jvm.start(jvmOptions, FirstRow.classPathFor(url), ColdStart.class, this, url, plans);
        String[] fields = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).split(" ", -1);
        if (process.waitFor() != 0) {
            throw new IOException("workload " + this + " failed");
        }
        return new Outcome(
                Double.parseDouble(fields[0]),
                Double.parseDouble(fields[1]),
                Integer.parseInt(fields[2]),
                Integer.parseInt(fields[3]));
    }

    private static int firstJoin(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE a (id int PRIMARY KEY, name varchar(20) NOT NULL)");
            statement.execute("CREATE TABLE b (id int PRIMARY KEY, a int REFERENCES a (id), n numeric(9, 2))");
            statement.execute("INSERT INTO a VALUES (1, 'x')");
            statement.execute("INSERT INTO b VALUES (1, 1, 2.5)");
            return checksum(statement.executeQuery("SELECT name FROM a WHERE id = 1"))
                    + checksum(statement.executeQuery(
                            "SELECT name, sum(n) FROM a JOIN b ON b.a = a.id GROUP BY name ORDER BY 1"));
        }
    }

    /** Creates the tables of {@link #NEW_PLANS}, and returns a connection that keeps the database open. */
    private static Connection loadAccounts(String url) throws SQLException {
        Connection connection = DriverManager.getConnection(url);
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE account (id bigint PRIMARY KEY, branch int NOT NULL, name varchar(40))");
            statement.execute("CREATE INDEX account_branch ON account (branch)");
            statement.execute("CREATE TABLE branch (id int PRIMARY KEY, city varchar(40))");
            statement.execute("CREATE TABLE payment (id bigint PRIMARY KEY, account bigint NOT NULL, amount bigint)");
            statement.execute("CREATE INDEX payment_account ON payment (account)");
        }
        connection.setAutoCommit(false);
        try (PreparedStatement account = connection.prepareStatement("INSERT INTO account VALUES (?, ?, ?)");
                PreparedStatement branch = connection.prepareStatement("INSERT INTO branch VALUES (?, 'city')")) {
            for (int id = 0; id < ACCOUNTS; id++) {
                account.setLong(1, id);
                account.setInt(2, id % BRANCHES);
                account.setString(3, "account " + id);
                account.addBatch();
                if (id < BRANCHES) {
                    branch.setInt(1, id);
                    branch.addBatch();
                }
            }
            account.executeBatch();
            branch.executeBatch();
        }
        connection.setAutoCommit(true);
        return connection;
    }

    private static int newPlans(Connection connection, int plans) throws SQLException {
        SplittableRandom random = new SplittableRandom(1);
        int checksum = 0;
        for (int i = 0; i < plans; i++) {
            String sql = "SELECT @.name, b.city, p.amount FROM account @ JOIN branch b ON @.branch = b.id"
                    + " LEFT JOIN payment p ON p.account = @.id WHERE @.id = ? ORDER BY p.id";
            try (PreparedStatement query = connection.prepareStatement(sql.replace("@", "a" + i))) {
                query.setLong(1, random.nextInt(ACCOUNTS));
                checksum += checksum(query.executeQuery());
            }
        }
        return checksum;
    }

    private static int checksum(ResultSet rows) throws SQLException {
        int checksum = 0;
        try (rows) {
            while (rows.next()) {
                checksum += rows.getString(1).hashCode();
            }
        }
        return checksum;
    }
}
