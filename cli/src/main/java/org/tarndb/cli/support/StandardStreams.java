package org.tarndb.cli.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedWriter;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.Writer;

/** The standard streams of a command. Text is UTF-8 in every locale, and a failed write to {@code out} throws. */
public record StandardStreams(InputStream in, Writer out, PrintWriter err) {
    /** Returns the streams of this process. */
    public static StandardStreams system() {
        return new StandardStreams(
                System.in,
                new BufferedWriter(new OutputStreamWriter(new FileOutputStream(FileDescriptor.out), UTF_8)),
                new PrintWriter(System.err, true, UTF_8));
    }
}
