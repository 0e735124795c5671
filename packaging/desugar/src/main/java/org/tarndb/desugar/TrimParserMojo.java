package org.tarndb.desugar;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.jspecify.annotations.Nullable;

/** The goal that applies the {@link ParserTrimmer} to the sources that ANTLR has generated. */
public final class TrimParserMojo extends AbstractMojo {
    private @Nullable File sources;

    public void setSources(File directory) {
        sources = directory;
    }

    @Override
    public void execute() throws MojoExecutionException {
        try (Stream<Path> files = Files.walk(Objects.requireNonNull(sources).toPath())) {
            for (Path file : files.filter(path -> path.toString().endsWith("Parser.java"))
                    .toList()) {
                String source = Files.readString(file);
                String trimmed = ParserTrimmer.trim(source);
                if (!trimmed.equals(source)) {
                    Files.writeString(file, trimmed);
                }
            }
        } catch (IOException e) {
            throw new MojoExecutionException("could not rewrite the parsers in " + sources, e);
        }
    }
}
