package onsite.app.platform.submissions;

import java.util.Optional;
import onsite.app.platform.store.SubmissionId;

/// Encodes the database notifications with which workers report judging progress, and servers request warm-ups.
/// Judgements aren't sent this way: servers read them from the database.
public final class JudgingNotifications {
    public static final String TOPIC = "step";

    /// The topic for warm-up requests. The payload is an exercise id and a language.
    public static final String PREPARE = "prepare";

    private JudgingNotifications() {}

    public record Step(SubmissionId id, SubmissionEvent event) {}

    /// @param event one that comes before the stored judgement
    public static String write(SubmissionId id, SubmissionEvent event) {
        return switch (event) {
            case SubmissionEvent.Compiling() -> id + " compiling";
            case SubmissionEvent.Running(int done, int total) -> id + " running " + done + " " + total;
            case SubmissionEvent.Remeasuring() -> id + " remeasuring";
            case SubmissionEvent.Accepted(int testsPassed) -> id + " accepted " + testsPassed;
            case SubmissionEvent.Queued _,
                    SubmissionEvent.Explaining _,
                    SubmissionEvent.Judged _,
                    SubmissionEvent.Postponed _ -> throw new IllegalArgumentException(event + " is not a step");
        };
    }

    /// @return empty for a step that only a newer version knows
    static Optional<Step> read(String text) {
        String[] words = text.split(" ", -1);
        Optional<SubmissionEvent> event = switch (words[1]) {
            case "compiling" -> Optional.of(new SubmissionEvent.Compiling());
            case "remeasuring" -> Optional.of(new SubmissionEvent.Remeasuring());
            case "accepted" -> Optional.of(new SubmissionEvent.Accepted(Integer.parseInt(words[2])));
            case "running" ->
                Optional.of(new SubmissionEvent.Running(Integer.parseInt(words[2]), Integer.parseInt(words[3])));
            default -> Optional.empty();
        };
        return event.map(each -> new Step(new SubmissionId(words[0]), each));
    }
}
