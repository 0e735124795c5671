/** The Tarn JDBC driver with all its libraries. ShadedModuleIT checks the services against the jar. */
module org.tarndb.jdbc.all {
    requires transitive java.sql;
    requires java.logging;
    requires jdk.management;

    exports org.tarndb.jdbc;
    exports org.tarndb.jdbc.error;
    exports org.tarndb.planner.api;
    exports org.tarndb.planner.function;
    exports org.tarndb.storage.error;
    exports org.tarndb.storage.index;
    exports org.tarndb.storage.type;

    uses org.tarndb.planner.api.Server.Provider;
    uses org.tarndb.planner.api.SessionFactory;
    uses org.tarndb.planner.function.Extension;
    uses org.tarndb.planner.function.FunctionLibrary;
    uses org.tarndb.planner.function.search.StemmerProvider;
    uses org.tarndb.shaded.com.ongres.stringprep.Profile;
    uses org.tarndb.shaded.org.slf4j.spi.SLF4JServiceProvider;
    uses org.tarndb.storage.catalog.RowExpressionCompiler;
    uses org.tarndb.storage.type.CollationProvider;
    uses org.tarndb.storage.type.ExtensionType.Finder;
    uses org.tarndb.txn.backup.BackupStore.Provider;
    uses org.tarndb.txn.recovery.FormatUpgrade;
    uses org.tarndb.txn.replica.ReplicatedLog.Provider;
    uses org.tarndb.txn.snapshot.ParquetFormat;
    uses org.tarndb.txn.snapshot.SnapshotProvider;

    provides java.sql.Driver with
            org.tarndb.jdbc.TarnDriver;
    provides org.tarndb.planner.api.SessionFactory with
            org.tarndb.planner.registry.DatabaseRegistry;
    provides org.tarndb.planner.function.Extension with
            org.tarndb.planner.contrib.BtreeGinExtension,
            org.tarndb.planner.contrib.BtreeGistExtension,
            org.tarndb.planner.contrib.CitextExtension,
            org.tarndb.planner.contrib.HstoreExtension,
            org.tarndb.planner.contrib.LtreeExtension,
            org.tarndb.planner.contrib.PgCryptoExtension,
            org.tarndb.planner.contrib.StatStatementsExtension,
            org.tarndb.planner.contrib.TrigramExtension,
            org.tarndb.planner.contrib.UnaccentExtension,
            org.tarndb.planner.contrib.UuidOsspExtension;
    provides org.tarndb.planner.function.search.StemmerProvider with
            org.tarndb.snowball.SnowballStemmers;
    provides org.tarndb.shaded.com.fasterxml.jackson.core.JsonFactory with
            org.tarndb.shaded.com.fasterxml.jackson.core.JsonFactory;
    provides org.tarndb.shaded.com.ongres.stringprep.Profile with
            org.tarndb.shaded.com.ongres.saslprep.SASLprep;
    provides org.tarndb.shaded.org.slf4j.spi.SLF4JServiceProvider with
            org.tarndb.shaded.org.slf4j.nop.NOPServiceProvider;
    provides org.tarndb.storage.catalog.RowExpressionCompiler with
            org.tarndb.planner.constraint.RowExpressionService;
    provides org.tarndb.txn.recovery.FormatUpgrade with
            org.tarndb.planner.upgrade.Catalog7Upgrade;
    provides org.tarndb.storage.type.ExtensionType.Finder with
            org.tarndb.planner.function.AvailableExtension.TypeFinder;
}
