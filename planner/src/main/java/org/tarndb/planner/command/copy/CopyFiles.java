package org.tarndb.planner.command.copy;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.Channels;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Objects;
import org.tarndb.planner.api.CopyFormat;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Utf8;

/** Streams over the files that the session's external-access policy allows. */
public final class CopyFiles {

    private CopyFiles() {}

    static FileHandle open(String name, StatementContext context) {
        Path path = context.externalAccess().fileToRead(name);
        requireUsable(path, path, context.files());
        return context.files().open(path, FileSystem.OpenMode.READ);
    }

    public static InputStream openBytes(String name, StatementContext context) {
        return Channels.newInputStream(new SequentialChannel(open(name, context)));
    }

    static Reader newReader(FileHandle file, CopyFormat format) {
        return format.newReader(Channels.newInputStream(new SequentialChannel(file)));
    }

    /** Rejects a field that contains bytes that {@link #newReader} could not decode. */
    static void requireDecoded(String field, Charset encoding) {
        if (!Utf8.isValid(field)) {
            throw new TarnException(
                            ErrorCode.CHARACTER_NOT_IN_REPERTOIRE,
                            "invalid byte sequence for encoding \"" + encoding + "\"")
                    .withHint(
                            field.indexOf(0) >= 0
                                    ? "Text cannot contain U+0000. If the file is not text, specify its FORMAT."
                                    : "Specify the file's encoding with the ENCODING option.");
        }
    }

    /** Creates a file, replacing any existing one. */
    public static OutputStream create(String name, StatementContext context) {
        Path path = context.externalAccess().fileToWrite(name);
        FileSystem files = context.files();
        requireUsable(path, Objects.requireNonNullElse(path.getParent(), path), files);
        FileHandle file =
                files.exists(path) ? files.open(path, FileSystem.OpenMode.READ_WRITE) : files.createShared(path);
        try {
            file.truncate(0);
        } catch (TarnException e) {
            file.close();
            throw e;
        }
        return Channels.newOutputStream(new SequentialChannel(file));
    }

    private static void requireUsable(Path path, Path required, FileSystem files) {
        if (!files.exists(required)) {
            throw new TarnException(
                    ErrorCode.UNDEFINED_FILE, "could not open file \"" + path + "\": no such file or directory");
        }
        if (files.isDirectory(path)) {
            throw new TarnException(ErrorCode.WRONG_OBJECT_TYPE, "\"" + path + "\" is a directory");
        }
    }

    /** A channel that reads or writes a file from its start. It supports only heap buffers. */
    private static final class SequentialChannel implements ByteChannel {
        private final FileHandle file;
        private long position;
        private boolean open = true;

        SequentialChannel(FileHandle file) {
            this.file = file;
        }

        @Override
        public int read(ByteBuffer buffer) {
            int count =
                    file.read(position, buffer.array(), buffer.arrayOffset() + buffer.position(), buffer.remaining());
            return count <= 0 ? -1 : advance(buffer, count);
        }

        @Override
        public int write(ByteBuffer buffer) {
            file.write(position, buffer.array(), buffer.arrayOffset() + buffer.position(), buffer.remaining());
            return advance(buffer, buffer.remaining());
        }

        private int advance(ByteBuffer buffer, int count) {
            buffer.position(buffer.position() + count);
            position += count;
            return count;
        }

        @Override
        public boolean isOpen() {
            return open;
        }

        @Override
        public void close() {
            open = false;
            file.close();
        }
    }
}
