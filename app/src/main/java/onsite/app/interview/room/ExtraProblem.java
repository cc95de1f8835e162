package onsite.app.interview.room;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.interview.conversation.InterviewConversation;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundState;
import onsite.coach.mock.MockLoop;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.interviewer.Move;

/// Another problem for a candidate who finishes a coding round early.
record ExtraProblem(MockUserContext mock, RoundState round) {
    private static final int MINUTES_MIN = 10;

    /// Whether every problem is solved, the interviewer has no open question, and there's enough time.
    boolean isOffered() {
        if (round.ended()
                || round.plan().type() != RoundType.CODING
                || round.plan().shared()
                || round.plan().isAssessment()
                || round.isRetry()) {
            return false;
        }
        List<RoundExerciseState> problems = problems();
        if (problems.isEmpty() || round.following().isPresent() || minutesLeft() < MINUTES_MIN) {
            return false;
        }
        return problems.stream().allMatch(each -> mock.sessions().accepted(each).isPresent())
                && InterviewConversation.of(mock, round, round.items().getLast())
                        .transcript()
                        .has(Move.CLOSE);
    }

    /// Empty if none is offered, such as after a double click.
    Optional<MockEvent> draw() {
        if (!isOffered()) {
            return Optional.empty();
        }
        Optional<Slug> company = round.plan()
                .loop()
                .flatMap(mock.sessions()::loop)
                .map(loop -> loop.loop().company());
        ExerciseId problem = mock.draws().extra(company, alreadyDrawn());
        boolean traced = problems().getFirst().plan().traced();
        return Optional.of(
                new MockEvent.Extra(new RoundPlan.Item(RoundType.CODING, problem, minutesLeft(), traced, false)));
    }

    /// Includes the exercises of the loop's later rounds.
    private Set<ExerciseId> alreadyDrawn() {
        Stream<ExerciseId> ofLoop = round.plan().loop().flatMap(mock.sessions()::loop).stream()
                .flatMap(loop -> loop.loop().rounds().stream())
                .flatMap(each -> each.exercises().stream())
                .map(MockLoop.RoundExercise::exercise);
        return Stream.concat(ofLoop, round.items().stream().map(RoundExerciseState::exercise))
                .collect(Collectors.toSet());
    }

    private List<RoundExerciseState> problems() {
        return round.items().stream().filter(RoundExerciseState::isProblem).toList();
    }

    private int minutesLeft() {
        return (int) Duration.ofMinutes(round.plan().minutes())
                .minus(round.used(mock.app().now()))
                .toMinutes();
    }
}
