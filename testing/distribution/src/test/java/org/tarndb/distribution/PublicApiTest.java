package org.tarndb.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the API that the compatibility reference promises with the class files and the Javadoc configuration. */
class PublicApiTest {
    private static final Path ROOT = Path.of("../..");

    @Test
    void publishesJavadocForDocumentedTypes() throws IOException {
        Set<String> included = Pattern.compile("<include>(org/tarndb/.*)\\.java</include>")
                .matcher(Files.readString(ROOT.resolve("pom.xml")))
                .results()
                .map(match -> match.group(1).replace('/', '.'))
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(publicTypes(), included);
    }

    @Test
    void stableTypesExposeOnlyStableTypes() throws Exception {
        assertEquals(Set.of(), exposedBy(documented("Stable types")));
    }

    @Test
    void experimentalTypesExposeOnlyDocumentedInternalTypes() throws Exception {
        assertEquals(documented("Internal types in experimental signatures"), exposedBy(publicTypes()));
    }

    private static Set<String> publicTypes() throws IOException {
        Set<String> types = documented("Stable types");
        types.addAll(documented("Experimental types"));
        return types;
    }

    /** Returns the types in a section's table, whose first column has a package and whose second has simple names. */
    private static Set<String> documented(String heading) throws IOException {
        return Files.readAllLines(ROOT.resolve("docs/reference/compatibility.md")).stream()
                .dropWhile(line -> !line.equals("### " + heading))
                .skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .filter(line -> line.startsWith("| `org.tarndb"))
                .map(line -> line.replaceAll("[` ]", "").split("\\|"))
                .flatMap(cells -> Stream.of(cells[2].split(",")).map(name -> cells[1] + "." + name))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the other Tarn types that appear in the accessible signatures of the given top-level types. */
    private static Set<String> exposedBy(Set<String> names) throws ClassNotFoundException {
        List<String> signatures = new ArrayList<>();
        for (String name : names) {
            addSignatures(Class.forName(name, false, PublicApiTest.class.getClassLoader()), signatures);
        }
        return Pattern.compile("org\\.tarndb[a-z.]*\\.[A-Z]\\w*")
                .matcher(String.join(" ", signatures))
                .results()
                .map(MatchResult::group)
                .filter(name -> !names.contains(name))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static void addSignatures(Class<?> type, List<String> signatures) {
        if (!isAccessible(type.getModifiers())) {
            return;
        }
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .filter(supertype -> isAccessible(supertype.getModifiers()))
                .forEach(supertype -> signatures.add(supertype.getName()));
        Stream.<Executable[]>of(type.getDeclaredConstructors(), type.getDeclaredMethods())
                .flatMap(Stream::of)
                .filter(method -> isAccessible(method.getModifiers()))
                .forEach(method -> signatures.add(method.toGenericString()));
        Stream.of(type.getDeclaredFields())
                .filter(field -> isAccessible(field.getModifiers()))
                .forEach(field -> signatures.add(field.toGenericString()));
        Stream.of(type.getDeclaredClasses()).forEach(nested -> addSignatures(nested, signatures));
    }

    private static boolean isAccessible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }
}
