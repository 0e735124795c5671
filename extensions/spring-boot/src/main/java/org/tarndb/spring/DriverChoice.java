package org.tarndb.spring;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.tarndb.jdbc.TarnDriver;
import org.tarndb.server.InProcessSocketFactory;

/** The values of the property {@code tarn.driver}, which selects the driver for {@code jdbc:tarn:} URLs. */
enum DriverChoice {
    EMBEDDED(TarnDriver.class.getName()),
    POSTGRESQL("org.postgresql.Driver");

    private final String className;

    DriverChoice(String className) {
        this.className = className;
    }

    static DriverChoice of(Environment environment) {
        DriverChoice choice =
                Binder.get(environment).bind("tarn.driver", DriverChoice.class).orElse(null);
        return choice == null ? EMBEDDED : choice;
    }

    String className() {
        return className;
    }

    /** Returns this driver's URL for the database of a {@code jdbc:tarn:} URL. */
    String url(String embeddedUrl) {
        if (this == EMBEDDED) {
            return embeddedUrl;
        }
        if (!ClassUtils.isPresent(DataSources.SOCKET_FACTORY, null) || !ClassUtils.isPresent(className, null)) {
            throw new IllegalStateException("tarn.driver=postgresql requires org.tarndb:tarn-server and"
                    + " org.postgresql:postgresql on the class path");
        }
        return InProcessSocketFactory.url(embeddedUrl.substring(DataSources.PREFIX.length()));
    }
}
