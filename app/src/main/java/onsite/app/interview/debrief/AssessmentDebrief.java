package onsite.app.interview.debrief;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.answers.DebriefParts;
import onsite.app.platform.answers.DebriefView;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.SubmissionId;
import onsite.coach.mock.AssessmentScore;
import onsite.exercise.Judgement;
import onsite.exercise.Verdict;

/// The view model of an online assessment's debrief: its result, and what failed.
public record AssessmentDebrief(MockUserContext mock, RoundState round, DebriefParts parts) {

    public static AssessmentDebrief of(MockUserContext mock, RoundState round, RoundDebriefs debriefs) {
        return new AssessmentDebrief(mock, round, debriefs.open(mock, round));
    }

    /// Whether a verdict is still due.
    public boolean isJudging() {
        return round.items().stream()
                .flatMap(item -> item.submissions().stream())
                .anyMatch(sent -> mock.sessions().scores().judgement(sent.id()).isEmpty()
                        && mock.app().submissions().awaited(sent.id()));
    }

    public DebriefView debrief() {
        return DebriefView.of(
                round.plan().name(), round.items().stream().flatMap(this::links).toList());
    }

    private Stream<DebriefView.Link> links(RoundExerciseState item) {
        Stream<DebriefView.Link> submissions = IntStream.range(
                        0, item.submissions().size())
                .mapToObj(i -> {
                    SubmissionId id = item.submissions().get(i).id();
                    String label = mock.sessions()
                            .scores()
                            .judgement(id)
                            .map(Judgement::label)
                            .orElse("");
                    return new DebriefView.Link("Submission " + (i + 1), "/submissions/" + id, label);
                });
        return Stream.concat(
                Stream.of(new DebriefView.Link(mock.name(item), ExerciseRegistry.address(item.exercise()), "")),
                submissions);
    }

    /// The URL of its loop, if that has other rounds.
    public Optional<String> onward() {
        return round.plan()
                .loop()
                .flatMap(mock.sessions()::loop)
                .filter(loop -> loop.loop().rounds().size() > 1)
                .map(loop -> "/mocks/" + loop.id());
    }

    /// The first problem that isn't solved.
    public Optional<DebriefView.Link> unsolved() {
        return round.items().stream()
                .filter(item -> !isJudging() && mock.sessions().accepted(item).isEmpty())
                .findFirst()
                .map(item -> new DebriefView.Link(mock.name(item), ExerciseRegistry.address(item.exercise()), ""));
    }

    /// The submission that counts for an unsolved problem.
    ///
    /// @param test empty if no test ran
    public record Failure(String problem, String verdict, String address, Optional<FailedTest> test) {}

    public List<Failure> failures() {
        return round.items().stream().flatMap(item -> failure(item).stream()).toList();
    }

    private Optional<Failure> failure(RoundExerciseState item) {
        return item.submissions().stream()
                .flatMap(sent -> mock.user().journal().history().find(sent.id()).stream())
                .filter(run -> run.judgement()
                        .filter(it -> it.verdict() != Verdict.JUDGE_ERROR)
                        .isPresent())
                .max(Comparator.comparing(run -> run.judgement().orElseThrow(), AssessmentScore.WORST_FIRST))
                .filter(run -> run.judgement().orElseThrow().verdict() != Verdict.ACCEPTED)
                .map(run -> new Failure(
                        mock.name(item),
                        run.judgement().orElseThrow().label(),
                        "/submissions/" + run.id().text(),
                        FailedTest.of(mock, item, run)));
    }
}
