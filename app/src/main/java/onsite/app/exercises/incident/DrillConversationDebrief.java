package onsite.app.exercises.incident;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.practice.Recommendation;
import onsite.app.platform.rounds.DebriefView;
import onsite.app.platform.rounds.ReadingView;
import onsite.coach.memory.Rating;
import onsite.coach.mock.Scorecard;
import onsite.exercise.text.HumanFormat;
import onsite.incident.drill.Drill;
import onsite.incident.shift.DrillConversation;
import onsite.incident.shift.DrillConversationScore;

/// The view model of `talked.jte`: a drill conversation's debrief.
///
/// @param start the drill's URL
/// @param onward the URL at which the mock interview continues
/// @param words the reading of the answers to the follow-up questions; empty if there are none
public record DrillConversationDebrief(
        DrillConversation conversation,
        String start,
        Optional<String> onward,
        Optional<Recommendation> next,
        Optional<ReadingView> words) {

    static String subject(Drill drill) {
        return drill.name() + ", incident interview";
    }

    public DebriefView shared() {
        var score = new DrillConversationScore(conversation);
        boolean flawless = conversation.rating().level() == Rating.EASY;
        return new DebriefView(
                subject(conversation.drill()),
                List.of(score.headline()),
                conversation.decisive(false).stream()
                        .findFirst()
                        .filter(_ -> !flawless)
                        .map(signal -> new DebriefView.Weakest(
                                "", "", "Ask: “" + signal.asks().getFirst() + "” " + signal.says())),
                Scorecard.words(score.points(), score.vote()),
                score.withheld(),
                DebriefView.guess(conversation.guess()),
                score.rows(),
                List.of(new DebriefView.Link(
                        "Do it with a running shop",
                        start,
                        HumanFormat.minutes(conversation.drill().minutes()))));
    }
}
