package onsite.app.interview.advice;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.answers.RoomAnswerSource;
import onsite.app.platform.answers.StoryAnswers;
import onsite.app.platform.rounds.ExerciseRecord;
import onsite.app.platform.rounds.KeptRound;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.rounds.TranscriptStore;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.ResultStore;
import onsite.coach.mock.RoundResult;
import onsite.coach.mock.WordsVote;
import onsite.exercise.ExerciseId;
import onsite.rubrics.Answer;
import onsite.rubrics.Reading;
import onsite.rubrics.advice.Coaching;
import onsite.rubrics.advice.CoachingRequest;
import onsite.rubrics.advice.Moment;
import onsite.rubrics.advice.Priorities;
import onsite.rubrics.advice.ReadingWeaknesses;
import onsite.rubrics.advice.SelfReview;
import onsite.rubrics.advice.Timeline;
import onsite.rubrics.advice.Timeline.Entry;
import onsite.rubrics.advice.Timeline.Kind;
import onsite.rubrics.advice.Weakness;

/// Everything that's known about what a candidate should work on after one round.
public final class RoundAdvice {

    private final MockUserContext mock;
    private final RoundState round;
    private final RoundResult result;
    private final Optional<Reading> reading;
    private final List<RoomAnswerSource> rooms;
    private final Map<Integer, ExerciseRecord> records = new HashMap<>();

    /// @param reading of its words; empty if it has none
    RoundAdvice(MockUserContext mock, RoundState round, Optional<Reading> reading, List<RoomAnswerSource> rooms) {
        this.mock = mock;
        this.round = round;
        this.result = mock.sessions().result(round);
        this.reading = reading;
        this.rooms = rooms;
    }

    /// For another round of the same candidate, without its words' reading.
    RoundAdvice of(RoundState other) {
        return new RoundAdvice(mock, other, Optional.empty(), rooms);
    }

    public MockUserContext mock() {
        return mock;
    }

    public RoundState round() {
        return round;
    }

    RoundResult result() {
        return result;
    }

    public Optional<Reading> reading() {
        return reading;
    }

    /// Whether a vote depends on follow-up questions that may still come. A round that gets its vote without a
    /// reader doesn't wait for one, and neither does one that gets no vote at all.
    public boolean awaitsFollowUps() {
        return round.plan().binding()
                && round.interviewer().isEmpty()
                && result.wordsVote().state() != WordsVote.State.NONE
                && reading.filter(it -> it.mayStillAsk() && (round.plan().needsReader() || it.hasFindingsOrReplies()))
                        .isPresent();
    }

    boolean isJudged() {
        return judged().isPresent();
    }

    /// A blank explanation has a vote without any reader, but it only counts once somebody asks for feedback.
    private Optional<Reading> judged() {
        return reading.filter(it -> it.vote().isPresent()
                && (it.hasFindingsOrReplies() || result.wordsVote().state() == WordsVote.State.READ));
    }

    public Optional<Coaching> coaching() {
        return mock.user()
                .journal()
                .entries(AdviceEntries.COACHING)
                .find(round.id().text())
                .map(JournalEntry::body);
    }

    /// At most three, the most important one first.
    public List<Weakness> priorities() {
        return Priorities.of(found(UnaryOperator.identity()), coaching());
    }

    /// What was measured, what a reader found, and what the candidate marked.
    List<Weakness> found(UnaryOperator<Weakness> ofReader) {
        List<Weakness> found = new ArrayList<>();
        Timeline timeline = timeline();
        Map<Integer, List<Weakness>> kept = keep();
        for (RoundExerciseState item : round.gradedItems()) {
            found.addAll(Optional.ofNullable(kept.get(item.index()))
                    .orElseGet(() -> record(item).weaknesses()));
        }
        judged().ifPresent(it ->
                ReadingWeaknesses.of(it, timeline).stream().map(ofReader).forEach(found::add));
        for (RoundExerciseState item : round.gradedItems()) {
            story(item)
                    .filter(_ -> !isJudged())
                    .ifPresent(story -> found.addAll(selfReview(item)
                            .weaknesses(story, mock.level(round), record(item).timeline())));
        }
        return found;
    }

    /// Stores the measured weaknesses once the round's result is final, so that new rules and content don't change
    /// them.
    ///
    /// @return those that count; none until then
    Map<Integer, List<Weakness>> keep() {
        return mock.sessions().results().keep(round).map(this::keep).orElse(Map.of());
    }

    private Map<Integer, List<Weakness>> keep(KeptRound facts) {
        boolean recorded = wasRecorded();
        Predicate<KeptAdvice> applies = kept ->
                kept.work().equals(facts.work()) && kept.words().equals(facts.words()) && kept.recorded() == recorded;
        ResultStore<KeptAdvice> store = mock.user().journal().results(KeptAdvice.KIND);
        String id = round.id().text();
        return store.all(id).stream()
                .filter(applies)
                .findFirst()
                .orElseGet(() -> store.keep(
                        id,
                        new KeptAdvice(facts.work(), facts.words(), recorded, measured()),
                        applies,
                        mock.app().now()))
                .weaknesses();
    }

    private Map<Integer, List<Weakness>> measured() {
        return round.gradedItems().stream()
                .filter(item -> !item.exercise().is(ExerciseId.QUESTION)
                        && mock.exercise(item).isPresent())
                .filter(item -> item.result().isEmpty()
                        || new ExerciseRecorder(this, item).score().isPresent())
                .collect(Collectors.toMap(
                        RoundExerciseState::index, item -> record(item).weaknesses()));
    }

    /// The whole round, and then the follow-up questions after it.
    public Timeline timeline() {
        List<Timeline> parts = new ArrayList<>(round.gradedItems().stream()
                .map(item -> record(item).timeline())
                .toList());
        reading.stream().flatMap(it -> it.parts().stream()).forEach(part -> parts.add(afterward(part)));
        return Timeline.join(parts);
    }

    private Timeline afterward(Reading.Part part) {
        RoundExerciseState item = round.gradedItems().stream()
                .filter(each -> isAbout(part, each))
                .findFirst()
                .orElse(round.items().getFirst());
        var moment = new Moment(item.index(), round.endedAt().orElseThrow().plusMillis(1), item.used());
        return new Timeline(part.followUps().stream()
                .filter(each -> !each.candidate().isBlank())
                .flatMap(each -> Stream.of(
                        new Entry(Kind.INTERVIEWER, moment, each.interviewer()),
                        new Entry(Kind.CANDIDATE, moment, each.candidate())))
                .toList());
    }

    private boolean isAbout(Reading.Part part, RoundExerciseState item) {
        return part.answer().title().startsWith(mock.name(item));
    }

    /// The candidate's answer, with its follow-ups, if the question asked for a story or a project and got one.
    public Optional<Answer> story(RoundExerciseState item) {
        return reading.stream()
                .flatMap(it -> it.parts().stream())
                .filter(part -> part.answer().isExperience() && isAbout(part, item))
                .map(Reading.Part::whole)
                .filter(answer -> !answer.isBlank())
                .findFirst();
    }

    public SelfReview selfReview(RoundExerciseState item) {
        return mock.user()
                .journal()
                .entries(AdviceEntries.SELF_REVIEW)
                .find(round.conversation(item.index()))
                .map(JournalEntry::body)
                .orElse(SelfReview.NONE);
    }

    /// Whether the round can be reopened just before a moment.
    public boolean canRetry(int item, Instant moment) {
        return !round.isRetry()
                && item >= 0
                && item < round.gradedItems().size()
                && moment.isAfter(round.startedAt())
                && round.endedAt().filter(end -> !moment.isAfter(end)).isPresent()
                && record(round.items().get(item)).canRetry();
    }

    ExerciseRecord record(RoundExerciseState item) {
        return records.computeIfAbsent(item.index(), _ -> new ExerciseRecorder(this, item).record(rooms));
    }

    CoachingRequest coachingRequest() {
        Set<Integer> stories = round.gradedItems().stream()
                .filter(item -> mock.question(item)
                        .filter(StoryAnswers::isAboutExperience)
                        .isPresent())
                .map(RoundExerciseState::index)
                .collect(Collectors.toSet());
        UnaryOperator<Weakness> ofReader = wasRecorded() ? Weakness::withoutRemark : UnaryOperator.identity();
        return new CoachingRequest(context(), timeline(), found(ofReader), stories);
    }

    boolean wasRecorded() {
        return !new TranscriptStore(mock.user().journal()).of(round.id().text()).isEmpty();
    }

    private String context() {
        var text = new StringJoiner("\n\n");
        text.add("A %s round of %d minutes. The level: %s. The result: %s."
                .formatted(
                        round.plan().name(),
                        round.plan().minutes(),
                        reading.map(Reading::level)
                                .orElseGet(() -> mock.level(round))
                                .label(),
                        result.words()));
        if (wasRecorded()) {
            text.add("The candidate may have said more out loud than the lines have, so don't call them silent.");
        }
        round.retry()
                .ifPresent(retry ->
                        text.add("The candidate has had feedback on this round, and has just tried again from line "
                                + (timeline().entries().size()
                                        - timeline()
                                                .from(retry.began())
                                                .entries()
                                                .size()
                                        + 1)
                                + ". Only comment on the lines from there on. They may stop early."));
        round.gradedItems()
                .forEach(item -> text.add(
                        "### Question " + (item.index() + 1) + ": " + mock.name(item) + "\n\n" + statement(item)));
        return text.toString();
    }

    private String statement(RoundExerciseState item) {
        return mock.brief(round, item)
                .map(brief -> brief.statement()
                        + (brief.approach().isEmpty() ? "" : "\n\nThe interviewer's notes: " + brief.approach()))
                .or(() -> mock.question(item)
                        .map(question -> "A good answer covers: " + String.join(" ", question.touches())))
                .orElse("");
    }
}
