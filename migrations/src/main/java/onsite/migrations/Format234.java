package onsite.migrations;

import java.sql.Connection;
import java.util.List;
import onsite.migrations.advice.Debrief;
import onsite.migrations.designs.DesignConversion;
import onsite.migrations.drills.DrillConversion;
import onsite.migrations.json.Database;
import onsite.migrations.json.Journal;
import onsite.migrations.records.Judgements;
import onsite.migrations.records.MockEvents;
import onsite.migrations.records.PayRecords;
import onsite.migrations.records.SessionEvents;
import onsite.migrations.records.SessionScores;
import onsite.migrations.records.SmallRecords;
import onsite.migrations.reviews.ProgramReviewConversion;
import onsite.migrations.rounds.RetiredRounds;
import onsite.migrations.rounds.RoundConversion;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.migration.Context;
import org.flywaydb.core.api.migration.JavaMigration;
import org.jspecify.annotations.Nullable;

/// Gives every record one shape, and stores what older rules said about finished rounds.
record Format234(Exercises exercises) implements JavaMigration {
    static final int VERSION = 234;

    /// The kinds of entries that a measurement and a debrief replace.
    private static final List<String> REPLACED =
            List.of("reading", "coaching", "self-review", "advice", "round-result", "round-advice");

    @Override
    public MigrationVersion getVersion() {
        return MigrationVersion.fromVersion(String.valueOf(VERSION));
    }

    @Override
    public String getDescription() {
        return "one format inside";
    }

    @Override
    public @Nullable Integer getChecksum() {
        return null;
    }

    @Override
    public boolean canExecuteInTransaction() {
        return true;
    }

    @Override
    public void migrate(Context context) {
        convert(context.getConnection());
    }

    void convert(Connection connection) {
        var database = new Database(connection);
        database.rewriteJudgements(Judgements.KINDS, Judgements::convert);
        database.rewriteInvitations(MockEvents::plan);
        for (Journal journal : database.journals()) {
            SmallRecords.convert(journal);
            PayRecords.convert(journal);
            SessionEvents.convert(journal);
            new ProgramReviewConversion(journal, exercises).run();
            new SessionScores(journal, exercises).store();
            new DrillConversion(journal, exercises).run();
            new DesignConversion(journal, exercises).run(); // it reads the rounds' old events
            new RoundConversion(journal, exercises).run();
            new RetiredRounds(journal).run();
            Debrief.storeOtherReadings(journal);
            journal.entries("remark").forEach(journal::delete); // they're among the lines now
            REPLACED.forEach(journal::deleteAll);
        }
    }
}
