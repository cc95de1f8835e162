package onsite.app.interview.conversation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.interview.mock.CandidateWork;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.answers.QuestionAnswers;
import onsite.app.platform.roundformats.ClarifyingQuestions;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundObservations;
import onsite.app.platform.rounds.RoundState;
import onsite.career.story.Story;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.RoundType;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.Brief;
import onsite.interviewer.Evidence;
import onsite.interviewer.FactAnswers;
import onsite.interviewer.Observation;
import onsite.interviewer.Observations;
import onsite.interviewer.QuestionPolicy;
import onsite.interviewer.QuestionSituation;
import onsite.interviewer.Situation;
import onsite.interviewer.Transcript;
import onsite.interviewer.Utterance;
import onsite.interviewer.WorkPolicy;
import onsite.rubrics.Turn.Probe;
import onsite.rubrics.TurnRequest;

/// Describes one exercise of a round to the interviewer.
public record Situations(MockUserContext mock, RoundState round, RoundExerciseState item) {
    private static final int CODE_MAX = 12_000;

    /// After this, the interviewer says that it's still reading.
    private static final Duration JUDGE_PATIENCE = Duration.ofSeconds(3);

    Situation ofWork(Brief brief) {
        var work = new CandidateWork(mock, round, item);
        var progress = new Situation.Progress(
                item.approach().isPresent(),
                item.hasPlanBefore(Integer.MAX_VALUE),
                item.stated(),
                work.hasStarted(),
                work.isLastStage(),
                work.isSolved(),
                brief.nextHint(item::hasHint).isPresent(),
                observed());
        var draft = new Situation.Draft(
                () -> HumanFormat.truncate(work.text(), CODE_MAX) + lastRun(),
                () -> work.check(Duration.ZERO),
                () -> work.check(JUDGE_PATIENCE));
        return new Situation(brief, transcript(round, item), progress, left(), round.hasAnother(item), draft);
    }

    /// What was noted, with the tests from the form. An unclear dry run has nothing to confirm.
    private Observations observed() {
        Stream<Observation> noted = item.observations().all().stream()
                .map(RoundObservations.Entry::noted)
                .map(each -> each.isComplete() ? each.observation() : new Observation.DryRun("", "", Evidence.ENTERED));
        Stream<Observation> entered = item.tests().stream()
                .filter(test -> !item.hasMessage(test.seq()))
                .map(test -> new Observation.DryRun(test.input(), test.expected(), Evidence.ENTERED));
        return new Observations(Stream.concat(noted, entered).toList());
    }

    FactAnswers facts(Brief brief) {
        return ClarifyingQuestions.answers(mock.app().understanding(), brief);
    }

    /// So that a model doesn't ask for a run that has just happened.
    private String lastRun() {
        if (item.plan().traced()) {
            return "";
        }
        return item.runs().reversed().stream()
                .findFirst()
                .flatMap(run -> mock.sessions().scores().judgement(run.id()))
                .map(judgement -> "\nThe latest run of their own tests: " + judgement.label())
                .orElse("");
    }

    QuestionSituation ofQuestion(Question question) {
        var asked = new QuestionSituation.Question(
                question.asks() + question.code().map(code -> "\n\n" + code).orElse(""),
                QuestionAnswers.type(question),
                question.followUps(),
                !question.round().isTechnical() || question.round() == RoundType.PROJECT,
                question.round() == RoundType.BEHAVIORAL && !Story.isAskedFor(question),
                item.plan().type() == RoundType.BEHAVIORAL
                        && item.index() + 1 == round.items().size());
        List<String> earlierStories = round.items().subList(0, item.index()).stream()
                .filter(each -> mock.question(each).filter(Story::isAskedFor).isPresent())
                .map(RoundExerciseState::written)
                .toList();
        return new QuestionSituation(
                asked,
                mock.level(round),
                transcript(round, item),
                left(),
                earlierStories,
                this::probesInLoop,
                round.hasAnother(item),
                mock.hasInterviewer(round));
    }

    private List<Probe> probesInLoop() {
        List<RoundState> rounds = round.plan()
                .loop()
                .flatMap(mock.sessions()::loop)
                .map(mock.sessions()::rounds)
                .orElse(List.of(round));
        List<Probe> probes = new ArrayList<>();
        for (RoundState each : rounds) {
            each.items().stream()
                    .filter(other -> !other.answers().isEmpty())
                    .forEach(other -> probes.addAll(QuestionSituation.probesIn(transcript(each, other))));
        }
        return probes;
    }

    /// What a model sees of the exercise as it stands: never reference code, and nothing about a later stage.
    ///
    /// @return empty unless the exercise has a script or is a question
    public Optional<TurnRequest> request() {
        return mock.brief(round, item)
                .map(brief -> WorkPolicy.snapshot(ofWork(brief), facts(brief)))
                .or(() -> mock.question(item)
                        .map(question -> new QuestionPolicy(ofQuestion(question), Utterance.PAUSE).request()));
    }

    private Transcript transcript(RoundState of, RoundExerciseState exercise) {
        return InterviewConversation.of(mock, of, exercise).transcript();
    }

    private Duration left() {
        return Duration.ofMinutes(round.plan().minutes())
                .minus(round.used(mock.app().now()));
    }
}
