package onsite.app.mock;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.practice.ExerciseRegistry;
import onsite.app.rounds.RoundItem;
import onsite.app.rounds.RoundState;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.RoundOutline;

/// Builds the candidate's [SessionView] of a round.
record SessionViewBuilder(MockUserContext mock, RoundState round) {
    SessionView view() {
        Instant now = mock.app().now();
        Optional<RoundItem> current = round.current();
        return new SessionView(
                round,
                mock.hasInterviewer(round),
                round.used(now).toSeconds(),
                mock.sessions().result(round).counts(),
                current.map(item -> stages(mock.mocks(), round, item, now)).orElse(List.of()),
                entrance().orElse(""),
                current.flatMap(item -> new CodingViewBuilder(mock).view(round, item)),
                current.filter(item -> !item.isProblem()).map(item -> QuestionView.of(mock, item)),
                current.map(item -> new ModelInterviewer(mock, round, item).conversation()));
    }

    /// The POST URL that starts the current exercise on its own page, if it has one.
    Optional<String> entrance() {
        return round.current()
                .filter(item ->
                        !round.ended() && item.room().isEmpty() && item.notes().isBlank())
                .filter(item -> ExerciseRegistry.hasRoom(item.exercise())
                        && mock.exercise(item).isPresent())
                .map(item ->
                        ExerciseRegistry.address(item.exercise()) + "?round=" + round.id() + "&level=" + level().id());
    }

    private Level level() {
        return round.plan()
                .loop()
                .flatMap(mock.sessions()::loop)
                .map(loop -> loop.loop().level())
                .orElseGet(mock.draws()::level);
    }

    static List<SessionView.Stage> stages(MockContext mocks, RoundState round, RoundItem item, Instant now) {
        List<SessionView.Stage> stages = new ArrayList<>();
        for (RoundOutline.Stage stage : mocks.stages(item)) {
            int index = stages.size();
            stages.add(new SessionView.Stage(
                    index,
                    stage.name(),
                    stage.minutes().toString(),
                    60L * stage.minutes().most(),
                    round.used(item.index(), index, now).toSeconds(),
                    index == item.stage(),
                    index < item.stage()));
        }
        return stages;
    }
}
