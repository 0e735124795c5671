package org.tarndb.storage.env;

/** The operating system services that a database uses. Tests replace them with deterministic simulations. */
public record Env(FileSystem files, Clock clock, Waits waits, Threads threads, Entropy entropy, Processors processors) {
    /** Creates an environment that always reports zero CPU load. */
    public Env(FileSystem files, Clock clock, Waits waits, Threads threads, Entropy entropy) {
        this(files, clock, waits, threads, entropy, Processors.idle());
    }

    /** Returns the production environment. */
    public static Env system() {
        Clock clock = Clock.system();
        return new Env(
                FileSystem.local(),
                clock,
                Waits.parking(clock),
                Threads.daemon(),
                Entropy.system(),
                Processors.system());
    }

    /** Returns this environment with the {@linkplain FileSystem#plain plain} file system. */
    public Env plain() {
        return files.encryption() == null ? this : withFiles(files.plain());
    }

    public Env withFiles(FileSystem other) {
        return new Env(other, clock, waits, threads, entropy, processors);
    }

    Env withProcessors(Processors other) {
        return new Env(files, clock, waits, threads, entropy, other);
    }
}
