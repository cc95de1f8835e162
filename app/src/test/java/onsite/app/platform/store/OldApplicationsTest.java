package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.List;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.career.application.TrackedApplication;
import onsite.migrations.Exercises;
import onsite.migrations.Migrations;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/// Applications from before there was a board keep their stages and dates.
class OldApplicationsTest {
    private static final long FIRST = 1_795_521_600_000L;
    private static final long DAY = 86_400_000;

    @TempDir
    private Path temp;

    private SQLiteDataSource old;
    private int days;

    @BeforeEach
    void createTheTablesOfThatTime() {
        old = new SQLiteDataSource();
        old.setUrl("jdbc:sqlite:" + temp.resolve("onsite.db"));
        new Migrations(Exercises.NONE).create(old, 130);
    }

    /// @param steps such as `screen passed`, one a day
    private void application(String company, String... steps) throws SQLException {
        try (var connection = old.getConnection();
                var insert = connection.prepareStatement(
                        "insert into applications (application, company, stage, outcome, at)"
                                + " values (?, ?, ?, ?, ?)")) {
            for (String step : steps) {
                insert.setString(1, "01kbn2c0e000000000000000" + company);
                insert.setString(2, company);
                insert.setString(3, step.split(" ", 2)[0]);
                insert.setString(4, step.split(" ", 2)[1]);
                insert.setLong(5, FIRST + days++ * DAY);
                insert.execute();
            }
        }
    }

    private static String words(TrackedApplication application) {
        var now = application.now();
        return now.company()
                + ": "
                + now.stage().id()
                + " "
                + now.outcome().id()
                + " "
                + application.changes().stream()
                        .map(change -> change.after().stage().id())
                        .distinct()
                        .toList();
    }

    @Test
    void everyStageHasItsPlaceOnTheBoard() throws Exception {
        application("aa", "application open");
        application("bb", "application open", "application passed", "screen open", "screen failed");
        application("cc", "onsite passed", "committee open");
        application("dd", "offer open", "offer failed");
        application("ee", "offer passed", "start open", "start passed");
        application("ff", "take-home open");

        List<TrackedApplication> all;
        try (Store store = Store.open(temp.resolve("onsite.db"))) {
            all = new ApplicationStore(store.journal()).all(ZoneOffset.UTC);
        }

        assertThat(all)
                .extracting(OldApplicationsTest::words)
                .containsExactly(
                        "aa: applied open [applied]",
                        "bb: screen rejected [applied, screen]",
                        "cc: onsite open [onsite]",
                        "dd: offer declined [offer]",
                        "ee: signed open [offer, signed]",
                        "ff: screen open [screen]");
        assertThat(all.get(1).changes())
                .extracting(change -> change.on().toString())
                .containsExactly("2026-11-25", "2026-11-26", "2026-11-27", "2026-11-28");
    }
}
