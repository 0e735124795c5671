package org.tarndb.cli.workload;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.tarndb.cli.support.Console;

/**
 * A migration that destroys data, a restart, and an undo. The ledger never learns of the migration, so the orders must
 * end as if only the writers had run.
 */
public record MistakenMigration(Workload workload, Target target, Ledger ledger, Console console) {
    private static final String INVOICE_PREFIX = "INV-";
    private static final String SCRIPT = """
            ALTER TABLE orders ADD o_refunded boolean NOT NULL DEFAULT false;
            -- The WHERE clause is missing.
            UPDATE orders SET o_totalprice = 0;
            -- This is the wrong column.
            ALTER TABLE orders DROP o_invoice;
            """;

    /** Measures the migration and its undo. */
    public List<RunResult> runAndUndo() throws SQLException, InterruptedException {
        ledger.limitReusedKeys(900); // A restore point records 1,000, which unthrottled writers would exceed.
        target.execute("ALTER TABLE %1$s ADD o_invoice text; UPDATE %1$s SET o_invoice = '%2$s' || o_orderkey"
                .formatted(target.table(), INVOICE_PREFIX));
        console.println("Running a mistaken migration under load%n%n%s", SCRIPT);
        RunResult mistake =
                workload.measure("migration", progress -> workload.runScript(SCRIPT, progress), this::countDamage);
        if (!mistake.problems().isEmpty()) {
            return List.of(mistake);
        }
        console.println("Restarting the database");
        workload.restart();
        String script = value("SELECT tarn_undo()");
        console.println("Undoing the migration under load, as \"tarn undo --apply\" does%n%n%s%n", script.strip());
        return List.of(mistake, workload.measure("undo", progress -> target.execute(script), this::verify));
    }

    private Verifier.Result countDamage() throws SQLException {
        long damaged = Long.parseLong(value("SELECT count(*) FROM " + target.table() + " WHERE o_totalprice = 0"));
        console.println("%,d orders have lost their price, and all have lost their invoice.", damaged);
        return new Verifier.Result(damaged, damaged == 0 ? List.of("the migration has changed no price") : List.of());
    }

    private Verifier.Result verify() throws SQLException {
        Verifier.Result rows = workload.verify();
        List<String> problems = new ArrayList<>(rows.problems());
        try (Connection connection = target.connect();
                Statement statement = connection.createStatement();
                ResultSet orders = statement.executeQuery("SELECT * FROM " + target.table())) {
            int columns = orders.getMetaData().getColumnCount();
            if (!orders.getMetaData().getColumnName(columns).equals("o_invoice") || columns != 11) {
                problems.add("the table does not have its earlier columns");
            } else {
                verifyInvoices(orders, problems);
            }
        }
        console.println("Compared %,d orders with the record of %,d writes.", rows.rowsChecked(), ledger.commitCount());
        return new Verifier.Result(rows.rowsChecked(), problems);
    }

    /** The writers store no invoice. An order that has taken the key of a deleted one is a newer order. */
    private void verifyInvoices(ResultSet orders, List<String> problems) throws SQLException {
        while (orders.next()) {
            long key = orders.getLong("o_orderkey");
            String invoice = orders.getString("o_invoice");
            String expected = ledger.orders().get(key) == null || ledger.wasDeleted(key) ? null : INVOICE_PREFIX + key;
            if (!Objects.equals(invoice, expected)) {
                problems.add("order " + key + " has the invoice " + invoice + ", expected " + expected);
            }
        }
    }

    private String value(String query) throws SQLException {
        try (Connection connection = target.connect();
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(query)) {
            result.next();
            return result.getString(1);
        }
    }
}
