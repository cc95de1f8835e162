/// Opens, watches, backs up and recovers the database.
///
/// [StoreConnector] opens it, and has older data converted after a backup. [DatabaseDialect] has the few differences
/// between SQLite and PostgreSQL. [DatabaseFileMonitor] detects that the file was deleted or replaced. [BackupService]
/// makes copies, which [DatabaseMaintenance] schedules daily. [DatabaseRecovery] replaces a damaged file with the rows
/// that [CorruptDatabaseSalvager] can read.
@NullMarked
package onsite.app.platform.store.database;

import org.jspecify.annotations.NullMarked;
