package onsite.app.interview.room;

import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.interview.debrief.RoundDebrief;
import onsite.app.interview.debrief.RoundDebriefs;
import onsite.app.interview.mock.MockContext;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.answers.DebriefParts;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.RoundPanel;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Html;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.SessionId;
import onsite.exercise.ExerciseId;

/// Renders the interviewer for the pages of exercises.
public record RoundPanels(Function<AppContext, MockContext> mocks, Function<AppContext, RoundDebriefs> debriefs)
        implements RoundPanel.Source {
    @Override
    public Optional<RoundPanel> find(AppContext app, UserContext user, String round, ExerciseId exercise) {
        return state(app, user, round).flatMap(state -> panel(mocks.apply(app).user(user), state, exercise));
    }

    private static Optional<RoundPanel> panel(MockUserContext mock, RoundState round, ExerciseId exercise) {
        if (!mock.isDiscussing(round, exercise)) {
            return Optional.empty();
        }
        var view = RoundInProgressView.of(mock, round);
        Html head = mock.app().templates().part("interview/room/session-head", view);
        Html controls = mock.app().templates().part("interview/room/controls", view);
        Html talk = mock.app().templates().part("interview/room/panel", view);
        Html ending =
                mock.app().templates().part("interview/room/" + (view.isOnOwnPage() ? "finishing" : "ending"), view);
        return Optional.of(new RoundPanel(
                round.id().text(),
                head,
                controls,
                talk,
                ending,
                view.talk().filter(TalkView::isLedByModel).isPresent()));
    }

    @Override
    public Html help(AppContext app, UserContext user, String round) {
        return state(app, user, round)
                .map(state ->
                        RoundDebrief.of(mocks.apply(app).user(user), state).help())
                .map(help -> new Html(app.templates().text("interview/debrief/help", Map.of("help", help))))
                .orElse(Html.NONE);
    }

    @Override
    public Optional<DebriefParts> debrief(AppContext app, UserContext user, String round) {
        return state(app, user, round)
                .filter(state -> state.ended() && state.items().size() == 1)
                .map(state -> debriefs.apply(app).open(mocks.apply(app).user(user), state));
    }

    private Optional<RoundState> state(AppContext app, UserContext user, String round) {
        return SessionId.of(round).flatMap(mocks.apply(app).sessions().of(user)::round);
    }
}
