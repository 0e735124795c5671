package org.tarndb.flyway;

import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.ResourceProvider;
import org.flywaydb.core.api.resource.LoadableResource;
import org.flywaydb.core.internal.parser.Parser;
import org.flywaydb.core.internal.sqlscript.ParserSqlScript;
import org.flywaydb.core.internal.sqlscript.SqlScriptMetadata;

/** A script that explains the remedy when Flyway rejects a mix of online and transactional statements. */
final class MigrationScript extends ParserSqlScript {
    MigrationScript(Parser parser, LoadableResource script, ResourceProvider resources, boolean mixed) {
        super(parser, script, SqlScriptMetadata.getMetadataResource(resources, script), mixed);
    }

    @Override
    protected void parse() {
        try {
            super.parse();
        } catch (FlywayException e) {
            if (!String.valueOf(e.getMessage()).startsWith("Detected both transactional and non-transactional")) {
                throw e;
            }
            String name = resource.getFilename();
            throw new FlywayException(
                    name + " was not run, because one of its statements cannot share a transaction with the"
                            + " others (SQLSTATE 25001). Move ONLINE, CONCURRENTLY and similar statements to a"
                            + " migration of their own. To commit each statement separately instead, create "
                            + name
                            + ".conf with the line executeInTransaction=false. To keep the migration atomic, remove these"
                            + " keywords and set online_ddl=prefer.",
                    e);
        }
    }
}
