package onsite.app.mock;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.app.rounds.RoundItem;
import onsite.app.rounds.RoundState;
import onsite.app.text.HumanFormat;

/// The view model of a mock round in progress.
///
/// @param usedSeconds of the whole round
/// @param counts whether the round would count if it ended now
/// @param room the POST URL that starts the exercise on its own page; empty if it has none
public record SessionView(
        RoundState round,
        boolean interviewerThere,
        long usedSeconds,
        boolean counts,
        List<Stage> stages,
        String room,
        Optional<CodingView> coding,
        Optional<QuestionView> question,
        Optional<InterviewConversation> conversation) {

    /// @param minutes such as `2–3`
    /// @param mostSeconds the upper end of its time budget
    public record Stage(
            int index,
            String name,
            String minutes,
            long mostSeconds,
            long usedSeconds,
            boolean current,
            boolean done) {}

    public SessionView {
        stages = List.copyOf(stages);
    }

    public String address() {
        return round.address();
    }

    /// Whether an interviewer can join, which needs a loop.
    public boolean live() {
        return round.plan().loop().isPresent();
    }

    public String title() {
        return live() ? round.plan().title() : "Mock round";
    }

    /// The first exercise that the candidate hasn't reached.
    public Optional<Integer> unseen() {
        return round.items().stream()
                .filter(item -> item.index() != round.item()
                        && item.millisByStage().isEmpty()
                        && item.room().isEmpty())
                .map(RoundItem::index)
                .findFirst();
    }

    /// The time remaining, or the overtime.
    public String clock() {
        return clock(Math.abs(60L * round.plan().minutes() - usedSeconds));
    }

    public boolean late() {
        return usedSeconds > 60L * round.plan().minutes();
    }

    public static String clock(long seconds) {
        return HumanFormat.clock(Duration.ofSeconds(seconds));
    }

    public int stageIndex() {
        return stages.stream()
                .filter(Stage::current)
                .map(Stage::index)
                .findFirst()
                .orElse(0);
    }
}
