package org.tarndb.desugar;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.jspecify.annotations.Nullable;

/** The goal that rewrites a module's compiled classes in place. {@code META-INF/maven/plugin.xml} describes it. */
public final class DesugarMojo extends AbstractMojo {
    private @Nullable File classes;
    private List<String> classpath = List.of();
    private String api = "";

    public void setClasses(File directory) {
        classes = directory;
    }

    public void setClasspath(List<String> elements) {
        classpath = elements;
    }

    /** Sets the pattern of the internal names of the public API's classes. White space is ignored. */
    public void setApi(String pattern) {
        api = pattern;
    }

    @Override
    public void execute() throws MojoExecutionException {
        try {
            URL[] urls = new URL[classpath.size()];
            for (int i = 0; i < urls.length; i++) {
                urls[i] = new File(classpath.get(i)).toURI().toURL();
            }
            try (URLClassLoader dependencies = new URLClassLoader(urls, null)) {
                Desugarer.run(
                        Objects.requireNonNull(classes).toPath(),
                        dependencies,
                        Pattern.compile(api, Pattern.COMMENTS).asMatchPredicate());
            }
        } catch (IOException e) {
            throw new MojoExecutionException("could not rewrite the classes in " + classes, e);
        }
    }
}
