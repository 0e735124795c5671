package org.tarndb.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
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
