package onsite.app;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import onsite.app.platform.rounds.DebriefStore;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.SessionId;
import onsite.debrief.Debrief;
import onsite.debrief.Measured;
import onsite.debrief.Round;
import onsite.debrief.Timeline;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;

/// Stores debriefs without any page.
public final class Debriefs {
    private Debriefs() {}

    public static void byFriend(Journal journal, SessionId round, Grade grade, String note, Instant at) {
        new DebriefStore(journal).put(RoundState.subject(round.text()), byFriend(grade, note), at);
    }

    public static Debrief byFriend(Grade grade, String note) {
        var round = new Round(Level.SENIOR, "", "", new Timeline(List.of()), Measured.NOTHING);
        return Debrief.byFriend(round, grade, note, Map.of(), "");
    }
}
