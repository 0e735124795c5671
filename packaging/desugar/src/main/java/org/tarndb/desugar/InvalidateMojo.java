package org.tarndb.desugar;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The goal that deletes a module's classes if one of them is older than a dependency or this plugin. They may have
 * inlined an accessor that has since changed, and Maven notices only the dependencies that the same run has built.
 */
public final class InvalidateMojo extends AbstractMojo {
    private @Nullable File classes;
    private List<String> classpath = List.of();

    public void setClasses(File directory) {
        classes = directory;
    }

    public void setClasspath(List<String> elements) {
        classpath = elements;
    }

    @Override
    public void execute() throws MojoExecutionException {
        Path root = Objects.requireNonNull(classes).toPath();
        try {
            List<File> inputs = new ArrayList<>(classFiles(Path.of(getClass()
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI())));
            for (String element : classpath) {
                if (!Path.of(element).equals(root)) {
                    inputs.addAll(classFiles(Path.of(element)));
                }
            }
            long newestInput =
                    inputs.stream().mapToLong(File::lastModified).max().orElse(0);
            List<File> outputs = classFiles(root);
            if (outputs.stream().anyMatch(output -> output.lastModified() < newestInput)) {
                for (File output : outputs) {
                    Files.delete(output.toPath());
                }
            }
        } catch (IOException | URISyntaxException e) {
            throw new MojoExecutionException("could not delete the outdated classes in " + root, e);
        }
    }

    /** Returns the class files of a module, given their directory or the JAR file beside it. A library has none. */
    private static List<File> classFiles(Path element) throws IOException {
        Path directory = Files.isRegularFile(element) ? element.resolveSibling("classes") : element;
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(directory)) {
            return files.map(Path::toFile)
                    .filter(file -> file.getName().endsWith(".class"))
                    .toList();
        }
    }
}
