package org.tarndb.desugar;

import java.io.File;
import java.io.IOException;
import java.util.Objects;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.jspecify.annotations.Nullable;

/** The goal that rewrites a module's compiled classes in place. {@code META-INF/maven/plugin.xml} describes it. */
public final class DesugarMojo extends AbstractMojo {
    private @Nullable File classes;

    public void setClasses(File directory) {
        classes = directory;
    }

    @Override
    public void execute() throws MojoExecutionException {
        try {
            Desugarer.run(Objects.requireNonNull(classes).toPath());
        } catch (IOException e) {
            throw new MojoExecutionException("could not rewrite the classes in " + classes, e);
        }
    }
}
