/**
 * The Tarn JDBC driver.
 *
 * <p>The engine's jars are automatic modules, which cannot declare dependencies. This module therefore requires every
 * library of the engine that is an explicit module; the JVM would not load it otherwise.
 */
module org.tarndb.jdbc {
    requires transitive java.sql;
    requires transitive org.tarndb.planner;
    requires transitive org.tarndb.storage;
    requires org.tarndb.parser;
    requires org.tarndb.txn;
    requires com.fasterxml.jackson.core;
    requires com.google.common;
    requires com.ongres.scram.common;
    requires java.logging;
    requires jdk.management;
    requires org.apache.commons.codec;
    requires org.apache.commons.text;
    requires org.slf4j;

    exports org.tarndb.jdbc;
    exports org.tarndb.jdbc.error;

    provides java.sql.Driver with
            org.tarndb.jdbc.TarnDriver;
}
