import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Fails unless every test method under the current directory has run. A method has run if a Surefire or Failsafe report
 * lists it, and not as skipped. An inherited method must run in every concrete subclass.
 *
 * <p>This program parses the sources, so it also finds tests that Maven does not compile or discover. {@code .ci/run}
 * runs it last, as {@code java testing/CheckReports.java}.
 */
final class CheckReports {
    private static final String TEST_ANNOTATION =
            "(.*\\.)?(Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate)";

    /** A class with its binary name, the simple names of its direct supertypes, and its own test methods. */
    private record TestClass(String name, boolean isAbstract, List<String> supertypes, List<String> methods) {}

    private final List<TestClass> classes = new ArrayList<>();
    /** The methods that have run, as {@code class#method}. */
    private final Set<String> executed = new HashSet<>();

    public static void main(String[] arguments) throws Exception {
        CheckReports check = new CheckReports();
        check.readSources(find("./**/src/test/**.java"));
        for (Path report : find("./**/target/*-reports/**TEST-*.xml")) {
            check.readReport(report);
        }
        Set<String> missing = check.required();
        int total = missing.size();
        missing.removeAll(check.executed);
        missing.forEach(test -> System.out.println("Not run: " + test));
        System.out.println(total - missing.size() + " of " + total + " test methods have run.");
        System.exit(total > 0 && missing.isEmpty() ? 0 : 1);
    }

    private static List<Path> find(String glob) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("."))) {
            return files.filter(FileSystems.getDefault().getPathMatcher("glob:" + glob)::matches).toList();
        }
    }

    private void readSources(List<Path> files) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        var manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8);
        var sources = manager.getJavaFileObjectsFromPaths(files);
        var task = (JavacTask) compiler.getTask(null, manager, null, null, null, sources);
        for (CompilationUnitTree unit : task.parse()) {
            addClasses(unit.getPackageName() + ".", unit.getTypeDecls());
        }
    }

    private void addClasses(String prefix, List<? extends Tree> members) {
        for (Tree member : members) {
            if (member instanceof ClassTree type) {
                String name = prefix + type.getSimpleName();
                boolean isAbstract = type.getKind() == Tree.Kind.INTERFACE
                        || type.getModifiers().getFlags().contains(Modifier.ABSTRACT);
                List<String> supertypes = Stream.concat(
                                Stream.ofNullable(type.getExtendsClause()), type.getImplementsClause().stream())
                        .map(supertype -> simpleName(supertype.toString()))
                        .toList();
                List<String> methods = type.getMembers().stream()
                        .filter(tree -> tree instanceof MethodTree method && isTest(method))
                        .map(method -> ((MethodTree) method).getName().toString())
                        .toList();
                classes.add(new TestClass(name, isAbstract, supertypes, methods));
                addClasses(name + "$", type.getMembers());
            }
        }
    }

    private static boolean isTest(MethodTree method) {
        return method.getModifiers().getAnnotations().stream()
                .anyMatch(annotation -> annotation.getAnnotationType().toString().matches(TEST_ANNOTATION));
    }

    private static String simpleName(String type) {
        return type.replaceAll("<.*", "").replaceAll(".*[.$]", "");
    }

    private void readReport(Path report) throws Exception {
        NodeList cases = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(report.toFile())
                .getElementsByTagName("testcase");
        for (int i = 0; i < cases.getLength(); i++) {
            Element test = (Element) cases.item(i);
            if (test.getElementsByTagName("skipped").getLength() == 0) {
                // The names can contain parameter types and invocation numbers.
                String type = test.getAttribute("classname").replaceAll("\\[\\d+]", "");
                executed.add(type + "#" + test.getAttribute("name").split("\\W", 2)[0]);
            }
        }
    }

    /** Returns the methods that must run, as {@code class#method}. */
    private Set<String> required() {
        Set<String> required = new TreeSet<>();
        for (TestClass type : classes) {
            type.methods.forEach(method -> require(type, method, required));
        }
        return required;
    }

    private void require(TestClass type, String method, Set<String> required) {
        String name = simpleName(type.name);
        List<TestClass> subclasses = classes.stream()
                .filter(other -> other != type && other.supertypes.contains(name) && !isShadowed(type, other))
                .toList();
        if (!type.isAbstract || subclasses.isEmpty()) {
            required.add(type.name + "#" + method);
        }
        subclasses.forEach(subclass -> require(subclass, method, required));
    }

    /** Returns whether the simple name of a type denotes another class in the package of its user. */
    private boolean isShadowed(TestClass type, TestClass user) {
        String local = user.name.substring(0, user.name.lastIndexOf('.') + 1) + simpleName(type.name);
        return !local.equals(type.name) && classes.stream().anyMatch(other -> other.name.equals(local));
    }
}
