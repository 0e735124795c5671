package org.tarndb.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.DayOfWeek;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.apache.ibatis.annotations.Insert;
import org.apache.ibatis.annotations.Options;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;
import org.apache.ibatis.mapping.Environment;
import org.apache.ibatis.mapping.StatementType;
import org.apache.ibatis.session.Configuration;
import org.apache.ibatis.session.ExecutorType;
import org.apache.ibatis.session.RowBounds;
import org.apache.ibatis.session.SqlSession;
import org.apache.ibatis.session.SqlSessionFactoryBuilder;
import org.apache.ibatis.transaction.jdbc.JdbcTransactionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tarndb.junit.TarnDatabase;

/** Runs MyBatis mappers with each kind of executor. */
@TarnDatabase
class MyBatisTest {
    record Note(
            int id,
            String body,
            DayOfWeek day,
            Instant created,
            @Nullable Integer rank) {}

    interface Notes {
        @Update("""
                CREATE TYPE weekday AS ENUM ('MONDAY');
                CREATE TABLE note (id serial PRIMARY KEY, body text, day weekday, created timestamptz, rank int)""")
        void create();

        @Insert("""
                <script>INSERT INTO note (body, day, created, rank) VALUES
                <foreach collection="list" item="n" separator=",">
                  (#{n.body,javaType=string,jdbcType=CLOB}, #{n.day}, #{n.created}, #{n.rank})
                </foreach></script>""")
        @Options(useGeneratedKeys = true, keyProperty = "id")
        void insertAll(List<Map<String, Object>> notes);

        @Insert("INSERT INTO note (body, day, created) VALUES (#{body}, #{day}, #{created})")
        @Options(useGeneratedKeys = true, keyProperty = "id", keyColumn = "id")
        void insert(Map<String, Object> note);

        @Select("SELECT * FROM note WHERE id = ANY (#{array,typeHandler=org.apache.ibatis.type.ArrayTypeHandler})")
        List<Note> find(Integer[] ids, RowBounds page);

        @Select("{#{result,mode=OUT,jdbcType=VARCHAR} = call upper(#{text})}")
        @Options(statementType = StatementType.CALLABLE)
        void upper(Map<String, Object> parameters);
    }

    private static Map<String, Object> note(String body) {
        return new HashMap<>(Map.of("body", body, "day", DayOfWeek.MONDAY, "created", Instant.EPOCH));
    }

    @ParameterizedTest
    @EnumSource(ExecutorType.class)
    void mapsRowsKeysAndCalls(ExecutorType executor, DataSource dataSource) {
        Configuration configuration =
                new Configuration(new Environment("test", new JdbcTransactionFactory(), dataSource));
        configuration.addMapper(Notes.class);
        try (SqlSession session =
                new SqlSessionFactoryBuilder().build(configuration).openSession(executor)) {
            Notes notes = session.getMapper(Notes.class);
            notes.create();
            session.commit();
            List<Map<String, Object>> rows = List.of(note("a"), note("b"), note("c"), note("d"));
            // MyBatis cannot assign the keys of a multi-row insert in a batch.
            if (executor == ExecutorType.BATCH) {
                rows.subList(0, 2).forEach(notes::insert);
            } else {
                notes.insertAll(rows.subList(0, 2));
            }
            session.commit();
            rows.subList(2, 4).forEach(notes::insert);
            session.flushStatements();
            assertEquals(
                    List.of(1, 2, 3, 4), rows.stream().map(row -> row.get("id")).toList());
            session.rollback();
            assertEquals(
                    List.of(new Note(2, "b", DayOfWeek.MONDAY, Instant.EPOCH, null)),
                    notes.find(new Integer[] {1, 2, 3}, new RowBounds(1, 5)));
            Map<String, Object> call = new HashMap<>(Map.of("text", "x"));
            notes.upper(call);
            assertEquals("X", call.get("result"));
        }
    }
}
