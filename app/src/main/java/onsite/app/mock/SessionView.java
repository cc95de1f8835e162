package onsite.app.mock;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.app.text.HumanFormat;

/// The view model of a mock round in progress.
///
/// @param back the URL of the loop, or of the Mock page if the round belongs to none
/// @param live whether an interviewer can join
/// @param usedSeconds of the whole round
/// @param counts whether the round would count if it ended now
/// @param items the number of exercises
/// @param unseen the first exercise that the candidate hasn't reached
/// @param room the POST URL that starts the exercise on its own page; empty if it has none
public record SessionView(
        String id,
        String title,
        boolean paused,
        String back,
        boolean live,
        boolean interviewerThere,
        long usedSeconds,
        int minutes,
        boolean counts,
        int items,
        int item,
        Optional<Integer> unseen,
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
        return "/interview/session/" + id;
    }

    /// The time remaining, or the overtime.
    public String clock() {
        return clock(Math.abs(60L * minutes - usedSeconds));
    }

    public boolean late() {
        return usedSeconds > 60L * minutes;
    }

    public static String clock(long seconds) {
        return HumanFormat.clock(Duration.ofSeconds(seconds));
    }

    public int stageIndex() {
        return stage().map(Stage::index).orElse(0);
    }

    public Optional<Stage> stage() {
        return stages.stream().filter(Stage::current).findFirst();
    }
}
