package org.tarndb.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.reflect.ClassPath;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.testkit.ChildJvm;

/**
 * Verifies the classes that the build rewrites, all of which are on this module's class path. The other tests verify
 * only the classes that they load.
 */
class BytecodeVerificationTest {
    @Test
    void everyClassPassesVerification() throws Exception {
        Process child =
                ChildJvm.of(Linker.class.getName()).redirectErrorStream(true).start();
        String output = new String(child.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, child.waitFor(), output);
        assertTrue(output.matches("(?s).*\\b\\d{4,} classes\\s*"), output);
    }

    static final class Linker {
        private Linker() {}

        public static void main(String[] args) throws IOException {
            int count = 0;
            for (ClassPath.ClassInfo type :
                    ClassPath.from(Linker.class.getClassLoader()).getAllClasses()) {
                if (type.getName().startsWith("org.tarndb.")
                        && !type.url().toString().matches(".*(test-classes|tests\\.jar).*")) {
                    // Reflection links a class without initializing it.
                    var unused = type.load().getDeclaredConstructors();
                    count++;
                }
            }
            System.out.println(count + " classes");
        }
    }
}
