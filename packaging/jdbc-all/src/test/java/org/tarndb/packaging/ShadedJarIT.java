package org.tarndb.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the shaded jar is self-contained and cannot conflict with an application's libraries. */
@Tag("shaded-jar")
class ShadedJarIT {
    @Test
    void containsOnlyClassesUnderTarnPackage() throws Exception {
        Class<?> driver = DriverManager.getDriver("jdbc:tarn:mem:").getClass();
        File file = new File(
                driver.getProtectionDomain().getCodeSource().getLocation().toURI());
        assertTrue(file.getName().startsWith("tarn-jdbc-all"), file.getName());
        try (ZipFile jar = new ZipFile(file)) {
            assertEquals(
                    List.of("module-info.class"),
                    jar.stream()
                            .map(ZipEntry::getName)
                            .filter(name -> name.endsWith(".class") && !name.startsWith("org/tarndb/"))
                            .toList());
        }
    }

    @Test
    void keepsClassesOfCalciteRules() throws Exception {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE t (a int, b int); INSERT INTO t VALUES (1, 2), (1, 1)");
            statement.execute("SET optimize_above_cost = 0");
            ResultSet rows = statement.executeQuery(
                    "SELECT sum(x.b) FROM t x JOIN t y ON x.a = y.a JOIN t z ON z.a = y.b OR z.b = y.a");
            assertTrue(rows.next());
            assertEquals(9, rows.getInt(1));
            rows = statement.executeQuery("SELECT sum(x.b) FROM t x JOIN t y ON x.a = y.a");
            assertTrue(rows.next());
            assertEquals(6, rows.getInt(1));
        }
    }

    @Test
    void plansQueryWithoutOtherJarsAndRegistersOnlyTarnDriver() throws Exception {
        assertThrows(ClassNotFoundException.class, () -> Class.forName("org.apache.calcite.rel.RelNode"));
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:");
                ResultSet rows = connection
                        .createStatement()
                        .executeQuery("SELECT sum(x * y) FROM (VALUES (1), (2)) a(x), (VALUES (10)) b(y)")) {
            assertTrue(rows.next());
            assertEquals(30, rows.getInt(1));
        }
        assertEquals(
                List.of(DriverManager.getDriver("jdbc:tarn:mem:")),
                DriverManager.drivers().toList());
    }
}
