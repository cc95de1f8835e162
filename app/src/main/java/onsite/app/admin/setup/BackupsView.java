package onsite.app.admin.setup;

import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.List;
import onsite.app.platform.html.FormattedTime;
import onsite.app.platform.store.database.BackupService;
import onsite.exercise.text.HumanFormat;

/// The backups in the data folder.
///
/// @param rows the newest first
/// @param failure why the last daily backup failed; empty if it didn't
public record BackupsView(List<Row> rows, Path folder, String failure) {
    public record Row(Path file, String reason, FormattedTime at, String size) {}

    static BackupsView of(BackupService backups, ZonedDateTime now) {
        return new BackupsView(
                backups.all().stream()
                        .map(each -> new Row(
                                each.file(),
                                each.reason().label(),
                                FormattedTime.of(each.at(), now.toInstant(), now.getZone()),
                                HumanFormat.bytes(each.bytes())))
                        .toList(),
                backups.folder(),
                backups.failure());
    }

    public String note() {
        if (!failure.isEmpty()) {
            return "The last one failed";
        }
        return rows.isEmpty() ? "None yet" : "Latest: " + rows.getFirst().at().words();
    }

    public int days() {
        return BackupService.Reason.DAILY.kept();
    }
}
