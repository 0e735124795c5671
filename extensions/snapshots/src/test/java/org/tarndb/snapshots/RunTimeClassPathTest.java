package org.tarndb.snapshots;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Verifies that the run-time class path has no Hadoop classes. */
class RunTimeClassPathTest {
    @Test
    void excludesHadoop() {
        List<String> jars = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(path -> new File(path).getName())
                .filter(name -> name.endsWith(".jar"))
                .toList();
        assertTrue(jars.stream().anyMatch(name -> name.startsWith("parquet-hadoop-")), "class path: " + jars);
        assertEquals(
                List.of(),
                jars.stream()
                        .filter(name -> name.startsWith("hadoop-") || name.matches("(httpclient5|httpcore5|snappy).*"))
                        .toList());
        for (String name : List.of("conf.Configuration", "fs.Path", "mapreduce.lib.input.FileInputFormat")) {
            assertThrows(ClassNotFoundException.class, () -> Class.forName("org.apache.hadoop." + name));
        }
    }
}
