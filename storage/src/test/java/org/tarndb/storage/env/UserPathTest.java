package org.tarndb.storage.env;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.testkit.ChildJvm;

/** Tests that a path never silently names another directory. The JVM reads its directories only when it starts. */
@Tag("slow")
class UserPathTest {
    @TempDir
    Path directory;

    @Test
    void usesEnvironmentIfUserHasNoAccount() throws Exception {
        assertEquals(directory.resolve("db").toString(), parse("-Duser.home=?", "~/db"));
    }

    @Test
    void rejectsRelativePathIfWorkingDirectoryIsUnknown() throws Exception {
        assertEquals("invalid", parse("-Duser.dir=" + directory.resolve("missing"), "db"));
    }

    private String parse(String option, String path) throws Exception {
        ProcessBuilder builder = ChildJvm.of(option, Child.class.getName(), path);
        builder.environment().put("HOME", directory.toString());
        return new String(builder.start().getInputStream().readAllBytes(), UTF_8).strip();
    }

    static final class Child {
        private Child() {}

        public static void main(String[] args) {
            try {
                System.out.println(UserPath.of(args[0]));
            } catch (InvalidPathException e) {
                System.out.println("invalid");
            }
        }
    }
}
