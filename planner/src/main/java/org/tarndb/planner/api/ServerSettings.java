package org.tarndb.planner.api;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The validated connection properties of a {@link Server}.
 *
 * @param certificate the PEM file with the certificate chain, or null to disable TLS
 * @param key the PEM file with the private key, or null if the key is in the certificate's file
 * @param timeoutNanos the time limit for authentication, and for a pause within a message
 * @param passwordFile the file with the administrator's first password, or null for a temporary file
 */
public record ServerSettings(
        InetSocketAddress address,
        @Nullable Path certificate,
        @Nullable Path key,
        boolean requireTls,
        int maxConnections,
        long timeoutNanos,
        @Nullable Path passwordFile) {}
