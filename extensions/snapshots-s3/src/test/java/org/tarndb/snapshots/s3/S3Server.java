package org.tarndb.snapshots.s3;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.gaul.s3proxy.S3Proxy;
import org.gaul.s3proxy.auth.AuthenticationType;
import org.gaul.s3proxy.nio2blob.TransientNio2BlobStore;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.testkit.MemoryManifestStore;
import org.tarndb.snapshots.testkit.StorePair;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.testkit.ExternalPrograms;
import software.amazon.awssdk.core.sync.RequestBody;

/** The S3 server shared by all tests: in-process S3Proxy by default, and SeaweedFS in the extended tier. */
final class S3Server {
    static final String BUCKET = "tests";
    /** The POM sets these properties for the SDK's credential chain. */
    static final String ACCESS_KEY = System.getProperty("aws.accessKeyId");

    static final String SECRET_KEY = System.getProperty("aws.secretAccessKey");

    static final S3Server INSTANCE = new S3Server();

    private final AtomicInteger locations = new AtomicInteger();
    private final int port;

    private S3Server() {
        try {
            port = ExternalPrograms.ENABLED ? startSeaweedFs() : startS3Proxy();
        } catch (Exception e) {
            throw new IllegalStateException("could not start the S3 server", e);
        }
    }

    private int startS3Proxy() throws Exception {
        S3Proxy proxy = S3Proxy.builder()
                .blobStore(new TransientNio2BlobStore())
                .endpoint(URI.create("http://127.0.0.1:0"))
                .awsAuthentication(AuthenticationType.AWS_V2_OR_V4, ACCESS_KEY, SECRET_KEY)
                .build();
        proxy.start();
        createBucket(proxy.getPort());
        return proxy.getPort();
    }

    private int startSeaweedFs() throws IOException {
        Path directory = Files.createTempDirectory("tarn-seaweedfs");
        Files.writeString(directory.resolve("s3.json"), """
        {"identities": [{"name": "tests", "actions": ["Admin:tests"],
                         "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
        """.formatted(ACCESS_KEY, SECRET_KEY));
        int s3Port = ExternalPrograms.freePort();
        List<String> command = ExternalPrograms.command(
                "weed",
                "server",
                "-dir=" + directory,
                "-ip=127.0.0.1",
                "-master.telemetry=false",
                "-master.volumeSizeLimitMB=64",
                "-volume.max=32",
                "-volume.minFreeSpace=0",
                "-s3",
                "-s3.config=s3.json",
                "-s3.port=" + s3Port,
                "-s3.port.grpc=" + ExternalPrograms.freePort(),
                "-s3.port.iceberg=0");
        for (String service : List.of("master", "volume", "filer")) {
            command.add("-" + service + ".port=" + ExternalPrograms.freePort());
            command.add("-" + service + ".port.grpc=" + ExternalPrograms.freePort());
        }
        ExternalPrograms.startServer(command, directory, () -> createBucket(s3Port));
        return s3Port;
    }

    /** Creates the bucket if it is missing, and checks that it accepts writes. */
    private void createBucket(int serverPort) {
        try (S3Clients clients = S3Clients.open(S3Options.of(optionsAt(serverPort)), S3Location.of(newLocation()))) {
            if (clients.retrying().listBuckets().buckets().isEmpty()) {
                clients.retrying().createBucket(create -> create.bucket(BUCKET));
            }
            clients.retrying().putObject(put -> put.bucket(BUCKET).key("ready"), RequestBody.fromString("ready"));
        }
    }

    int port() {
        return port;
    }

    URI newLocation() {
        return URI.create("s3://" + BUCKET + "/data/location" + locations.incrementAndGet() + "/");
    }

    Map<String, String> options() {
        return optionsAt(port());
    }

    /** Returns the options for a server or proxy on the given port. */
    static Map<String, String> optionsAt(int port) {
        Map<String, String> options = new HashMap<>();
        options.put("endpoint", "http://127.0.0.1:" + port);
        options.put("path_style", "true");
        return options;
    }

    ObjectStore open(URI location) {
        return new S3ObjectStoreProvider().open(location, options(), Env.system());
    }

    /** Returns an S3 object store paired with an in-memory manifest store. */
    static StorePair pair() {
        URI location = INSTANCE.newLocation();
        return new StorePair("s3, memory", clock -> INSTANCE.open(location), MemoryManifestStore::new, true);
    }
}
