package org.tarndb.parser;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.AlterJob;
import org.tarndb.parser.ast.statement.AlterTable;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.parser.ast.statement.Backup;
import org.tarndb.parser.ast.statement.CallProcedure;
import org.tarndb.parser.ast.statement.CreateIndex;
import org.tarndb.parser.ast.statement.DatabaseStatement;
import org.tarndb.parser.ast.statement.DoBlock;
import org.tarndb.parser.ast.statement.Drop;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.OnlineDml;
import org.tarndb.parser.ast.statement.PublishTables;
import org.tarndb.parser.ast.statement.Refresh;
import org.tarndb.parser.ast.statement.Reindex;
import org.tarndb.parser.ast.statement.ReindexAll;
import org.tarndb.parser.ast.statement.SessionStatement.Discard;
import org.tarndb.parser.ast.statement.Shutdown;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.grammar.TarnLexer;

/** Recognition of the statements that a migration, a batch or a script must run outside its transaction. */
public final class OnlineStatements {
    /** Each recognized statement has one of these words. Most statements are thus not parsed. */
    private static final List<String> KEYWORDS = List.of(
            "concurrently", "online", "reindex", "database", "discard", "wait", "publish", "backup", "shutdown");

    private OnlineStatements() {}

    /** Returns whether the text is one valid statement that starts an online job or fails in a transaction block. */
    public static boolean excludesTransaction(String sql) {
        return hasKeyword(sql) && excludesTransaction(parse(sql), sql);
    }

    /** Returns whether a statement {@linkplain #excludesTransaction excludes a transaction}, or needs its changes committed. */
    public static boolean needsEarlierCommit(String sql) {
        Statement statement = hasKeyword(sql) ? parse(sql) : null;
        return excludesTransaction(statement, sql)
                || statement instanceof PublishTables
                || statement instanceof Shutdown
                || (statement instanceof Backup backup && backup.kind() == Backup.Kind.BACKUP_TO);
    }

    /** Returns whether the text is CALL or DO, whose routine may end the transaction if the statement has started it. */
    public static boolean mayEndTransaction(String sql) {
        Statement statement = parse(sql);
        return statement instanceof CallProcedure || statement instanceof DoBlock;
    }

    private static boolean excludesTransaction(@Nullable Statement statement, String sql) {
        return (statement instanceof CreateIndex index && index.online())
                || statement instanceof OnlineDml
                || (statement instanceof Reindex reindex && reindex.online() != null)
                || statement instanceof ReindexAll
                || (statement instanceof Refresh refresh && refresh.online() != null)
                || (statement instanceof Drop drop
                        && drop.type() == ObjectType.INDEX
                        && new SqlTokens(sql).contains(TarnLexer.CONCURRENTLY))
                || (statement instanceof AlterTable alter && (alter.online() != null || detachesConcurrently(alter)))
                || (statement instanceof AlterJob job && job.action() == AlterJob.Action.WAIT)
                || statement instanceof DatabaseStatement.CreateDatabase
                || statement instanceof DatabaseStatement.DropDatabase
                || (statement instanceof Discard discard
                        && (discard.target() == Discard.Target.ALL || discard.target() == Discard.Target.TEMP));
    }

    private static boolean detachesConcurrently(AlterTable alter) {
        return alter.actions().stream()
                .anyMatch(action -> action instanceof AlterTableAction.DetachPartition detach && detach.concurrently());
    }

    private static boolean hasKeyword(String sql) {
        return KEYWORDS.stream().anyMatch(sql.toLowerCase(Locale.ROOT)::contains);
    }

    private static @Nullable Statement parse(String sql) {
        try {
            return new SqlParser().parse(sql);
        } catch (ParseException e) {
            return null; // Executing the statement reports the error.
        }
    }
}
