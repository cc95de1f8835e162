package onsite.app.exercises.incident;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.context.DebriefParts;
import onsite.app.platform.practice.Recommendation;
import onsite.app.platform.rounds.DebriefView;
import onsite.app.platform.rounds.FeedbackLink;
import onsite.coach.memory.Rating;
import onsite.coach.session.Points;
import onsite.coach.session.SessionScore;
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
        SessionScore score,
        String start,
        Optional<String> onward,
        Optional<Recommendation> next,
        Optional<FeedbackLink> words,
        Optional<DebriefParts> parts) {

    static String subject(Drill drill) {
        return drill.name() + ", incident interview";
    }

    static SessionScore scoreOf(DrillConversation conversation) {
        var score = new DrillConversationScore(conversation);
        return new SessionScore(
                score.points(),
                score.vote(),
                List.of(score.headline()),
                missedQuestion(conversation),
                Points.words(score.points(), score.vote()),
                score.withheld(),
                score.rows());
    }

    private static Optional<SessionScore.Moment> missedQuestion(DrillConversation conversation) {
        if (conversation.rating().level() == Rating.EASY) {
            return Optional.empty();
        }
        return conversation.decisive(false).stream()
                .findFirst()
                .map(signal ->
                        new SessionScore.Moment("", "", "Ask: “" + signal.asks().getFirst() + "” " + signal.says()));
    }

    public DebriefView shared() {
        return DebriefView.of(
                subject(conversation.drill()),
                score,
                List.of(new DebriefView.Link(
                        "Do it with a running shop",
                        start,
                        HumanFormat.minutes(conversation.drill().minutes()))));
    }
}
