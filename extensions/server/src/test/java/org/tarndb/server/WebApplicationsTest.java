package org.tarndb.server;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.testkit.ExternalPrograms;

/** Runs web applications and their ORMs on Tarn and on PostgreSQL, and compares their output. */
class WebApplicationsTest extends ProgramComparison {
    @Test
    @Tag("interop")
    void activeRecordMigratesAndReflects() throws IOException, SQLException {
        // Loading fixtures disables the triggers of foreign keys, which only a superuser may do.
        compare(
                "rails",
                "SUPERUSER",
                target -> ExternalPrograms.run("activerecord-ruby", "src/test/ruby/active_record.rb", target.address()),
                "second migration: []",
                "changed by loading the dump: []");
    }

    @Test
    @Tag("interop")
    void sequelizeSyncsAndReflects() throws IOException, SQLException {
        compare(
                "sequelize",
                "",
                target -> ExternalPrograms.run("node", "src/test/node/sequelize.mjs", target.address()),
                "changed by the second sync false");
    }

    @Test
    @Tag("application")
    void giteaMigratesServesAndRestarts() throws IOException, SQLException {
        compare(
                "gitea",
                "",
                target -> ExternalPrograms.run(
                        "node",
                        "src/test/node/gitea.mjs",
                        ExternalPrograms.command("web-gitea").get(0),
                        target.address(),
                        target.directory().toString(),
                        String.valueOf(ExternalPrograms.freePort())),
                "stopped");
    }

    @Test
    @Tag("application")
    void mediaWikiInstallsEditsSearchesAndUpdates() throws IOException, SQLException {
        compare("wiki", "", WebApplicationsTest::useMediaWiki, "Wantedpages: Rats");
    }

    private static List<String> useMediaWiki(Target target) throws IOException {
        String scripts = php("-r", "echo getenv('MW_INSTALL_PATH');").get(0) + "/maintenance/";
        String settings = "--conf=" + target.directory().resolve("LocalSettings.php");
        List<String> lines = new ArrayList<>(php(
                scripts + "install.php",
                "--dbtype=postgres",
                "--dbserver=127.0.0.1",
                "--dbport=" + target.port(),
                "--dbname=" + target.name(),
                "--dbuser=" + target.name(),
                "--dbpass=" + target.name(),
                "--confpath=" + target.directory(),
                "--server=http://localhost",
                "--pass=" + TestServer.PASSWORD,
                "Wiki",
                "Admin"));
        lines.addAll(php("src/test/php/mediawiki.php", settings));
        lines.addAll(php(scripts + "update.php", settings, "--quick"));
        lines.addAll(php(scripts + "rebuildall.php", settings));
        lines.replaceAll(line -> line.replaceFirst(" in [\\d.]+ (s|seconds).*", ""));
        return lines;
    }

    private static List<String> php(String... arguments) throws IOException {
        return ExternalPrograms.run("mediawiki-php", arguments);
    }
}
