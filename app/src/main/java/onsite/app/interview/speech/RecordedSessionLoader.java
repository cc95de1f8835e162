package onsite.app.interview.speech;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.interview.speech.RecordedSession.Event;
import onsite.app.interview.speech.RecordedSession.Leg;
import onsite.app.interview.speech.RecordedSession.Part;
import onsite.app.platform.answers.QuestionFinder;
import onsite.app.platform.answers.StoryEntries;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.lifecycle.SessionEventLog;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.rounds.Transcript;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.LinkedKind;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.career.story.Story;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Verdict;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.RoundType;
import onsite.localmodels.speech.TimeRange;
import onsite.systemdesign.session.DesignEvent;

/// Reads an [RecordedSession] from a person's journal. A subject is the id of a round, or of a story or a
/// question, such as `question:led-a-project`.
record RecordedSessionLoader(AppContext app, UserContext user) {
    private static final Set<Class<? extends MockEvent>> CLOCK = Set.of(
            RoundPlan.class,
            MockEvent.Paused.class,
            MockEvent.Resumed.class,
            MockEvent.Moved.class,
            MockEvent.Extra.class,
            MockEvent.Ended.class);

    Optional<RoundState> round(String subject) {
        return SessionId.of(subject).flatMap(id -> RoundState.of(new MockEventLog(user.journal()).of(id)));
    }

    static Optional<ExerciseId> exercise(String subject) {
        return Optional.of(subject)
                .filter(text -> text.matches("(story|question):[a-z0-9]+(-[a-z0-9]+)*"))
                .map(ExerciseId::of);
    }

    String name(String subject) {
        return round(subject)
                .map(this::name)
                .or(() -> exercise(subject).map(this::name))
                .orElse(subject);
    }

    private String name(RoundState round) {
        return round.items().stream()
                .map(item -> name(item.plan().exercise()))
                .collect(Collectors.joining(", ", round.plan().name() + ": ", ""));
    }

    private String name(ExerciseId id) {
        return story(id).map(Story::title).orElseGet(() -> user.exercises().name(id));
    }

    Optional<Story> story(ExerciseId id) {
        return id.is(ExerciseRegistry.STORY)
                ? user.journal()
                        .entries(StoryEntries.KIND)
                        .find(id.slug().text())
                        .map(JournalEntry::body)
                : Optional.empty();
    }

    /// One rehearsal of a story or a question.
    RecordedSession of(ExerciseId id, Transcript told) {
        var time = new TimeRange(
                0, told.recorded().isEmpty() ? 0 : told.recorded().getLast().to());
        return new RecordedSession(
                name(id),
                ExerciseRegistry.address(id),
                true,
                List.of(new Leg(told.began(), time)),
                List.of(new Part(answer(id), name(id), List.of(time))),
                List.of());
    }

    RecordedSession of(RoundState round) {
        List<MockEventLog.Event> log = new MockEventLog(user.journal()).of(round.id());
        List<MockEventLog.Event> turns = log.stream()
                .filter(event -> CLOCK.contains(event.body().getClass()))
                .toList();
        List<Leg> legs = new ArrayList<>();
        Map<Integer, List<TimeRange>> times = new HashMap<>();
        for (int i = 0; i < turns.size(); i++) {
            RoundState then =
                    RoundState.of(log.subList(0, turns.get(i).seq() + 1)).orElseThrow();
            Instant from = turns.get(i).at();
            Instant to = i + 1 < turns.size() ? turns.get(i + 1).at() : app.now();
            if (then.runningSince().isPresent() && to.isAfter(from)) {
                var time = new TimeRange(0, Duration.between(from, to).toMillis())
                        .plus(then.used(from).toMillis());
                legs.add(new Leg(from, time));
                times.computeIfAbsent(then.item(), _ -> new ArrayList<>()).add(time);
            }
        }
        List<Part> parts = round.items().stream()
                .map(item -> new Part(
                        type(item),
                        name(item.plan().exercise()),
                        TimeRange.joined(times.getOrDefault(item.index(), List.of()), 0)))
                .toList();
        List<Event> events = Stream.concat(
                        log.stream().flatMap(event -> event(event, round, legs, parts).stream()),
                        round.items().stream().flatMap(item -> inOwnRoom(item, legs)))
                .sorted(Comparator.comparingLong(Event::at))
                .toList();
        return new RecordedSession(name(round), round.address(), false, legs, parts, events);
    }

    private RecordedSession.Type type(RoundExerciseState item) {
        ExerciseId id = item.plan().exercise();
        if (id.is(ExerciseId.PROBLEM)) {
            return item.plan().type() == RoundType.CODING ? RecordedSession.Type.CODING : RecordedSession.Type.WORK;
        }
        if (id.is(ExerciseId.QUESTION)) {
            return answer(id);
        }
        return id.is(ExerciseRegistry.SYSTEM_DESIGN) ? RecordedSession.Type.WORK : RecordedSession.Type.ELSEWHERE;
    }

    Optional<Question> question(ExerciseId id) {
        return new QuestionFinder(app.interview(), user.journal()).find(id);
    }

    private RecordedSession.Type answer(ExerciseId id) {
        boolean story = id.is(ExerciseRegistry.STORY)
                || question(id).filter(Story::isAskedFor).isPresent();
        return story ? RecordedSession.Type.STORY : RecordedSession.Type.ANSWER;
    }

    private Optional<Event> event(MockEventLog.Event event, RoundState round, List<Leg> legs, List<Part> parts) {
        long at = onClock(event.at(), legs);
        return switch (event.body()) {
            case MockEvent.Hint _ -> Optional.of(new Event(at, "You got a hint.", ""));
            case MockEvent.Paused _ -> Optional.of(new Event(at, "You paused the round.", ""));
            case MockEvent.Moved(int item)
            when item >= 0 && item < parts.size() ->
                Optional.of(new Event(at, "You switched to “" + parts.get(item).name() + "”.", ""));
            case MockEvent.Run run
            when !isTraced(round, run.item()) ->
                Optional.of(judged(run.submission(), at, "You ran your tests", "A test run"));
            case MockEvent.Submitted sent ->
                Optional.of(judged(sent.submission(), at, "You submitted your code", "A submission"));
            default -> Optional.empty();
        };
    }

    /// Such an exercise's runs are Onsite's own checks.
    private static boolean isTraced(RoundState round, int index) {
        return round.items().stream()
                .anyMatch(item -> item.index() == index && item.plan().traced());
    }

    private Event judged(Optional<SubmissionId> submission, long at, String did, String what) {
        Optional<Verdict> verdict = submission
                .flatMap(user.journal().history()::find)
                .flatMap(StoredSubmission::judgement)
                .map(Judgement::verdict);
        return new Event(
                at,
                did
                        + verdict.map(it -> ": " + it.label().toLowerCase(Locale.ROOT))
                                .orElse("")
                        + ".",
                verdict.filter(it -> it != Verdict.ACCEPTED)
                        .map(_ -> what + " had just failed.")
                        .orElse(""));
    }

    /// The steps of a system design interview, whose address ends with its id.
    private Stream<Event> inOwnRoom(RoundExerciseState item, List<Leg> legs) {
        return SubmissionId.of(item.room().substring(item.room().lastIndexOf('/') + 1))
                .flatMap(
                        new SessionEventLog<>(
                                user.journal(),
                                JournalEntryKind.of(LinkedKind.DESIGN_INTERVIEW.word(), DesignEvent.class))::find)
                .stream()
                .flatMap(talk -> talk.events().stream())
                .flatMap(step ->
                        words(step.event()).map(words -> new Event(onClock(step.at(), legs), words, "")).stream());
    }

    private static Optional<String> words(DesignEvent step) {
        return switch (step) {
            case DesignEvent.Run _ -> Optional.of("You ran your design.");
            case DesignEvent.Go go ->
                Optional.of("You moved on to “" + go.step().label() + "”.");
            default -> Optional.empty();
        };
    }

    private static long onClock(Instant at, List<Leg> legs) {
        return legs.reversed().stream()
                .filter(leg -> !leg.began().isAfter(at))
                .findFirst()
                .map(leg -> Math.min(
                        leg.time().to(),
                        leg.time().from() + Duration.between(leg.began(), at).toMillis()))
                .orElse(0L);
    }
}
