package onsite.app.exercises.assisted;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import onsite.app.platform.answers.DebriefView;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.coach.session.Points;
import onsite.coach.session.SessionScore;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.TestRun;
import onsite.codebase.assisted.round.AssistedEvent;
import onsite.codebase.assisted.round.AssistedRound;
import onsite.codebase.assisted.round.AssistedScore;
import onsite.codebase.assisted.round.AssistedStep;
import onsite.codebase.assisted.round.PresentedProposal;
import onsite.codebase.diff.MultiFileDiff;
import onsite.exercise.text.HumanFormat;

/// The view model of a finished round's debrief, on the page and in the terminal.
///
/// @param score for the replay of its decisions and changes
/// @param kept its points and lines
public record AssistedDebrief(AssistedRound round, AssistedScore score, SessionScore kept) {

    /// A code change, and its effect on the tests.
    public record Replayed(String title, String effect, MultiFileDiff changes) {}

    /// The reference solution's diff for one stage.
    public record Solved(String title, MultiFileDiff changes) {}

    static AssistedDebrief of(AssistedRound round, SessionScore kept) {
        return new AssistedDebrief(round, AssistedScore.of(round), kept);
    }

    static SessionScore scoreOf(AssistedRound round) {
        AssistedScore score = AssistedScore.of(round);
        return new SessionScore(
                score.points(),
                score.vote(),
                score.headline(),
                Optional.empty(),
                Points.words(score.points(), score.vote()),
                score.why(),
                score.rows());
    }

    private AssistedExercise exercise() {
        return round.exercise();
    }

    public DebriefView shared() {
        return DebriefView.of(
                exercise().about().name() + ", with an assistant",
                kept,
                List.of(new DebriefView.Link(
                        "Try again", ExerciseRegistry.address(exercise().id()), "")));
    }

    public List<Replayed> changes() {
        return score.replay().changes().stream()
                .filter(change ->
                        change.from() >= 0 && change.to() < round.steps().size())
                .map(change -> {
                    AssistedStep step = round.steps().get(change.to());
                    return new Replayed(
                            HumanFormat.clock(round.timeOf(step.at())) + " " + cause(step),
                            AssistedScore.effect(change, step.is(AssistedEvent.Undid.class)),
                            MultiFileDiff.between(
                                    round.steps().get(change.from()).files(), step.files()));
                })
                .toList();
    }

    /// The reference solution, only for the stages that the candidate reached, so that they can still try the
    /// others.
    public List<Solved> reference() {
        return IntStream.rangeClosed(1, round.stage())
                .mapToObj(stage -> new Solved(
                        "Stage " + stage + ": " + exercise().stage(stage).name(),
                        MultiFileDiff.between(
                                exercise().solved(stage - 1), exercise().solved(stage))))
                .toList();
    }

    private String cause(AssistedStep step) {
        Optional<PresentedProposal> decided = round.offers().stream()
                .filter(offer -> step.decides(offer.made()))
                .findFirst();
        if (decided.isEmpty() || step.is(AssistedEvent.Discarded.class)) {
            return "Your own edits";
        }
        String verb = step.is(AssistedEvent.Undid.class) ? "Undid" : "Applied";
        return verb + " “" + decided.get().proposal().title() + "”";
    }

    /// How long it took after the debrief until every test passed.
    public Optional<Duration> repairedAfter() {
        return round.first(AssistedEvent.Reopened.class)
                .flatMap(start -> round.all(AssistedEvent.Tested.class)
                        .filter(step -> step.number() > start.number())
                        .filter(step ->
                                step.testRun().filter(TestRun::allPassed).isPresent())
                        .findFirst()
                        .map(step -> Duration.between(start.at(), step.at())));
    }
}
