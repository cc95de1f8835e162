package onsite.app.platform.answers;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import onsite.debrief.Moment;
import onsite.debrief.Timeline;

/// Builds the timeline of a text that wasn't written against a clock, such as a story or a postmortem.
public final class Exchanges {

    private static final Moment UNTIMED = new Moment(0, Instant.EPOCH, Duration.ZERO);

    private final List<Timeline.Entry> entries = new ArrayList<>();

    /// Leaves out a blank answer, but not its question.
    public Exchanges add(String question, String answer) {
        entries.add(new Timeline.Entry(Timeline.Kind.INTERVIEWER, UNTIMED, question));
        if (!answer.isBlank()) {
            entries.add(new Timeline.Entry(Timeline.Kind.CANDIDATE, UNTIMED, answer));
        }
        return this;
    }

    public Timeline timeline() {
        return new Timeline(entries);
    }
}
