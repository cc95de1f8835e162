package onsite.app.interview.debrief;

import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import onsite.app.interview.mock.MockContext;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.interview.speech.RoundSpeech;
import onsite.app.platform.answers.QuestionAnswers;
import onsite.app.platform.answers.Subject;
import onsite.app.platform.context.SubjectSource;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.roundkinds.Workspace.WithConversation.Finished;
import onsite.app.platform.rounds.DebriefStore;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.rounds.TranscriptStore;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.SessionId;
import onsite.coach.loop.InterviewSkillArea;
import onsite.debrief.DebriefRequest;
import onsite.debrief.Moment;
import onsite.debrief.Round;
import onsite.debrief.Timeline;
import onsite.debrief.Tool;
import onsite.exercise.interview.Level;

/// Puts a finished round together for a reader: its bar, its task, its lines and its measurements.
public record RoundSubjects(MockContext mocks, RoundSpeech speech, JudgeTools judge) implements SubjectSource {

    private static final int EARLIER_MAX = 2;

    @Override
    public String kind() {
        return RoundState.SUBJECT;
    }

    @Override
    public Optional<Subject> find(UserContext user, String id) {
        MockUserContext mock = mocks.user(user);
        return round(mock, id).map(round -> of(mock, round));
    }

    /// An online assessment has no words, and a friend grades a shared round in its room.
    static boolean isReadable(RoundState round) {
        return round.ended() && !round.plan().isAssessment() && !round.plan().shared();
    }

    private static Optional<RoundState> round(MockUserContext mock, String id) {
        return SessionId.of(id).flatMap(mock.sessions()::round).filter(RoundSubjects::isReadable);
    }

    Subject of(MockUserContext mock, RoundState round) {
        // Check this first, so that a transcript that is stored meanwhile isn't missed.
        boolean transcribing = speech.isTranscribing(mock.user(), round);
        var debrief = RoundDebrief.of(mock, round);
        Map<Integer, Finished> held = held(mock, round);
        Level level = held.values().stream().map(Finished::level).findFirst().orElseGet(() -> mock.level(round));
        var material = new Round(
                level,
                debrief.bar(),
                task(mock, round, held),
                timeline(mock, round, held),
                debrief.result().measured());
        Round whole = round.retry()
                .map(retry -> material.tryingAgain(firstTry(mock, retry, material.timeline())))
                .orElse(material);
        var subject = new Subject(round.subject(), debrief.subject(), round.address(), whole, false);
        if (transcribing) {
            return subject.waitingFor("Onsite is still transcribing your recording.");
        }
        return debrief.result().settled()
                ? subject
                : subject.waitingFor("The judge is still working on your code, so this result may change.");
    }

    /// The interviews that kept their conversation with their work, by the index of their exercise.
    private static Map<Integer, Finished> held(MockUserContext mock, RoundState round) {
        var held = new TreeMap<Integer, Finished>();
        for (RoundExerciseState item : round.gradedItems()) {
            mock.ownConversation(round, item)
                    .flatMap(workspace -> workspace.finished(item.index()))
                    .ifPresent(it -> held.put(item.index(), it));
        }
        return held;
    }

    private static String task(MockUserContext mock, RoundState round, Map<Integer, Finished> held) {
        var text = new StringJoiner("\n\n");
        text.add("The round: %s, in %d minutes."
                .formatted(round.plan().name(), round.plan().minutes()));
        for (RoundExerciseState item : round.gradedItems()) {
            text.add("Question " + (item.index() + 1) + ": " + mock.name(item));
            text.add(Optional.ofNullable(held.get(item.index()))
                    .map(Finished::task)
                    .orElseGet(() -> task(mock, round, item)));
            if (item.plan().traced()) {
                text.add("They couldn't run their code in this round.");
            }
            if (!isReached(round, item)) {
                text.add("They didn't get to this question.");
            }
        }
        return text.toString();
    }

    private static String task(MockUserContext mock, RoundState round, RoundExerciseState item) {
        return mock.question(item)
                .map(question -> QuestionAnswers.task(mock.app().interview(), question))
                .or(() -> mock.brief(round, item)
                        .map(brief -> brief.statement()
                                + (brief.approach().isEmpty()
                                        ? ""
                                        : "\n\nThe interviewer's notes: " + brief.approach())))
                .orElse("");
    }

    static boolean isReached(RoundState round, RoundExerciseState item) {
        return item.index() == round.item()
                || !item.millisByStage().isEmpty()
                || !item.clock().isEmpty();
    }

    /// What was only said aloud comes last, so that deleting it leaves the other lines their numbers.
    private Timeline timeline(MockUserContext mock, RoundState round, Map<Integer, Finished> held) {
        List<Timeline.Entry> entries =
                new ArrayList<>(withoutSpeech(mock, round, held).entries());
        for (RoundExerciseState item : round.gradedItems()) {
            String spoken = speech.during(mock.user(), round, item);
            if (!spoken.isBlank()) {
                var after =
                        new Moment(item.index(), round.endedAt().orElseThrow().plusMillis(1), Duration.ZERO);
                entries.add(new Timeline.Entry(
                        Timeline.Kind.CANDIDATE,
                        after,
                        "(Said aloud during question " + (item.index() + 1) + ", as transcribed) " + spoken));
            }
        }
        return new Timeline(entries);
    }

    private static Timeline withoutSpeech(MockUserContext mock, RoundState round, Map<Integer, Finished> held) {
        return new Timeline(round.gradedItems().stream()
                .filter(item -> isReached(round, item))
                .map(item -> Optional.ofNullable(held.get(item.index()))
                        .map(Finished::timeline)
                        .orElseGet(() -> new ExerciseTimeline(mock, round, item).all()))
                .flatMap(timeline -> timeline.entries().stream())
                .toList());
    }

    /// Leaves out the first round's transcript, because deleting that doesn't erase the retry's debrief.
    private Round.Retry firstTry(MockUserContext mock, RoundState.Retry retry, Timeline now) {
        int from = now.entries().size()
                - now.from(retry.began().plusMillis(1)).entries().size()
                + 1;
        Timeline first = mock.sessions()
                .round(retry.of())
                .map(round -> withoutSpeech(mock, round, held(mock, round)).from(retry.before()))
                .orElse(new Timeline(List.of()));
        return new Round.Retry(from, first);
    }

    /// Whether the round can be reopened just before a moment.
    Predicate<Moment> retries(MockUserContext mock, RoundState round) {
        Map<Integer, Finished> held = held(mock, round);
        Set<Integer> items = round.gradedItems().stream()
                .filter(item -> held.containsKey(item.index())
                        ? round.retraceable()
                        : new ExerciseTimeline(mock, round, item).isComplete())
                .map(RoundExerciseState::index)
                .collect(Collectors.toSet());
        return moment -> isReadable(round)
                && !round.isRetry()
                && items.contains(moment.item())
                && moment.at().isAfter(round.startedAt())
                && !moment.at().isAfter(round.endedAt().orElseThrow());
    }

    /// Of the same kind of round. The text of one with a recording stays out, because the candidate can delete that.
    @Override
    public List<DebriefRequest.Earlier> earlier(UserContext user, String id) {
        MockUserContext mock = mocks.user(user);
        Optional<RoundState> round = round(mock, id).filter(it -> !it.isRetry());
        if (round.isEmpty()) {
            return List.of();
        }
        InterviewSkillArea area = InterviewSkillArea.of(round.get().plan().type());
        return user.practice().rounds().all().reversed().stream()
                .filter(other -> other.startedAt().isBefore(round.get().startedAt()))
                .filter(other -> InterviewSkillArea.of(other.plan().type()) == area)
                .flatMap(other -> remembered(mock, other).stream())
                .limit(EARLIER_MAX)
                .toList();
    }

    private static Optional<DebriefRequest.Earlier> remembered(MockUserContext mock, RoundState round) {
        Journal journal = mock.user().journal();
        return new DebriefStore(journal)
                .find(round.subject())
                .filter(debrief -> debrief.reader().isPresent())
                .map(debrief ->
                        new TranscriptStore(journal).of(round.id().text()).isEmpty() ? debrief : debrief.withText(""))
                .map(debrief -> new DebriefRequest.Earlier(
                        round.plan().name(),
                        LocalDate.ofInstant(round.startedAt(), mock.app().zone()),
                        debrief));
    }

    @Override
    public List<Tool> tools(UserContext user, String id) {
        MockUserContext mock = mocks.user(user);
        List<Tool> tools = new ArrayList<>();
        round(mock, id).ifPresent(round -> {
            for (RoundExerciseState item : round.gradedItems()) {
                tools.addAll(judge.of(mock, round, item));
                tools.addAll(mock.tools(round, item));
            }
        });
        return tools;
    }
}
