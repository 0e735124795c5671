package org.tarndb.parser;

import java.util.Locale;
import java.util.regex.Pattern;
import org.tarndb.parser.ast.statement.AlterTable;
import org.tarndb.parser.ast.statement.CreateIndex;
import org.tarndb.parser.ast.statement.Drop;
import org.tarndb.parser.ast.statement.OnlineDml;
import org.tarndb.parser.ast.statement.Reindex;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.error.ParseException;

/** Recognition of the statements that a migration tool runs outside a transaction. */
public final class OnlineStatements {
    private static final Pattern DROP_CONCURRENTLY = Pattern.compile("drop\\s+index\\s+concurrently\\b");

    private OnlineStatements() {}

    /** Returns whether the text is one valid statement with the option {@code ONLINE} or {@code CONCURRENTLY}. */
    public static boolean isOnline(String sql) {
        String text = sql.toLowerCase(Locale.ROOT);
        if (!text.contains("concurrently") && !text.contains("online")) {
            return false;
        }
        try {
            Statement statement = new SqlParser().parse(sql);
            return (statement instanceof CreateIndex index && index.online())
                    || statement instanceof OnlineDml
                    || (statement instanceof Reindex reindex && reindex.online() != null)
                    || (statement instanceof Drop
                            && DROP_CONCURRENTLY.matcher(text).find())
                    || (statement instanceof AlterTable alter && alter.online() != null);
        } catch (ParseException e) {
            // Executing the statement reports the error.
            return false;
        }
    }
}
