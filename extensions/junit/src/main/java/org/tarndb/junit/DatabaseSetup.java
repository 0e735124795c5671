package org.tarndb.junit;

import javax.sql.DataSource;

/** The migrations and seed data of a template database. An implementation needs a constructor without parameters. */
public interface DatabaseSetup {
    /** Populates an empty database. It is called once per test run, and only its committed changes reach the tests. */
    void setUp(DataSource dataSource) throws Exception;
}
