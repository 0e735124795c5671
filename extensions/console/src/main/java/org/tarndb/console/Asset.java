package org.tarndb.console;

import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** A static file of the console. The files are loaded in advance, so no request can name another resource. */
record Asset(String type, byte[] content) {
    private static final List<String> OWN_FILES = List.of(
            "index.html",
            "console.css",
            "icon.svg",
            "console.js",
            "api.js",
            "widgets.js",
            "query.js",
            "schema.js",
            "migrations.js",
            "check.js",
            "outcome.js",
            "history.js",
            "jobs.js",
            "charts.js",
            "activity.js",
            "statements.js");

    /** The files from WebJars. Each path starts with the name of its artifact. */
    private static final List<String> LIBRARY_FILES = List.of(
            "codemirror/lib/codemirror.js",
            "codemirror/lib/codemirror.css",
            "codemirror/mode/sql/sql.js",
            "codemirror/addon/display/placeholder.js",
            "codemirror/addon/hint/show-hint.js",
            "codemirror/addon/hint/show-hint.css",
            "uplot/dist/uPlot.iife.min.js",
            "uplot/dist/uPlot.min.css");

    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "css", "text/css", "js", "text/javascript", "svg", "image/svg+xml");

    /** Returns the files by their paths in a URL. */
    static Map<String, Asset> loadAll() throws IOException {
        Map<String, Asset> assets = new HashMap<>();
        for (String file : OWN_FILES) {
            assets.put(file.equals("index.html") ? "/" : "/" + file, load(file));
        }
        for (String file : LIBRARY_FILES) {
            String[] parts = file.split("/", 2);
            Properties pom = new Properties();
            pom.load(new ByteArrayInputStream(read("/META-INF/maven/org.webjars.npm/" + parts[0] + "/pom.properties")));
            String version = pom.getProperty("version");
            assets.put("/" + file, load(String.join("/", "/META-INF/resources/webjars", parts[0], version, parts[1])));
        }
        return Map.copyOf(assets);
    }

    private static Asset load(String resource) throws IOException {
        String extension = resource.substring(resource.lastIndexOf('.') + 1);
        return new Asset(TYPES.get(extension) + "; charset=utf-8", read(resource));
    }

    private static byte[] read(String resource) throws IOException {
        try (InputStream in = Asset.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new FileNotFoundException("resource \"" + resource + "\" is not on the class path");
            }
            return in.readAllBytes();
        }
    }
}
