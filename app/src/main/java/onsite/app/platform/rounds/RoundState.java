package onsite.app.platform.rounds;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.rounds.MockEventLog.Event;
import onsite.app.platform.store.SessionId;
import onsite.coach.memory.Rating;
import onsite.coach.session.Points;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.Grade;

/// The state of a round, rebuilt from its events.
///
/// @param item the index of the current exercise
/// @param runningSince empty while it's paused, and after its end
/// @param retraceable see [MockEvent.Ended]
/// @param interrupted see [MockEvent.Interrupted]
/// @param retry present if it only tries a moment of another round again
public record RoundState(
        SessionId id,
        RoundPlan plan,
        Instant startedAt,
        int item,
        List<RoundExerciseState> items,
        Optional<Instant> runningSince,
        Optional<Instant> endedAt,
        boolean retraceable,
        boolean interrupted,
        Optional<Retry> retry) {

    /// The kind of subject that a round is for a reader.
    public static final String SUBJECT = "round";

    /// @param before the moment in the other round
    /// @param began when the candidate went back to it
    public record Retry(SessionId of, Instant before, Instant began) {}

    public RoundState {
        items = List.copyOf(items);
    }

    /// @param events of one session, in order
    /// @return empty if they are not a round's
    public static Optional<RoundState> of(List<Event> events) {
        return RoundReplay.of(events);
    }

    public boolean ended() {
        return endedAt.isPresent();
    }

    public boolean isRetry() {
        return retry.isPresent();
    }

    /// Whether something that happened at this time is part of the round. A retry skips what followed its moment.
    public boolean includes(Instant at) {
        boolean isSkipped = retry.filter(it -> !at.isBefore(it.before()) && at.isBefore(it.began()))
                .isPresent();
        return !at.isBefore(startedAt) && !at.isAfter(endedAt.orElse(Instant.MAX)) && !isSkipped;
    }

    /// The key of an exercise's lines and code snapshots.
    public String conversation(int item) {
        return subject() + "/" + item;
    }

    public boolean paused() {
        return runningSince.isEmpty() && !ended();
    }

    public String status() {
        return ended() ? "Ended" : paused() ? "Paused" : "In progress";
    }

    public Optional<RoundExerciseState> current() {
        return item < items.size() ? Optional.of(items.get(item)) : Optional.empty();
    }

    /// The index of an exercise; empty if the round doesn't ask for it.
    public Optional<Integer> indexOf(ExerciseId exercise) {
        return items.stream()
                .filter(each -> each.exercise().equals(exercise))
                .map(RoundExerciseState::index)
                .findFirst();
    }

    /// The exercises that give it its name, without the story at the end of a coding round, for example.
    public List<RoundExerciseState> mainItems() {
        return gradedItems().stream()
                .filter(each -> each.plan().type() == plan.type())
                .toList();
    }

    /// The exercises that the vote rests on.
    public List<RoundExerciseState> gradedItems() {
        return items.stream().filter(each -> !isExtra(each)).toList();
    }

    /// Whether the candidate got this problem for finishing early. It doesn't change the vote.
    public boolean isExtra(RoundExerciseState exercise) {
        return exercise.index() >= plan.items().size();
    }

    /// The exercise after the current one.
    public Optional<RoundExerciseState> following() {
        return item + 1 < items.size() ? Optional.of(items.get(item + 1)) : Optional.empty();
    }

    /// The URL of the round's page, which later shows its debrief.
    public String address() {
        return "/interview/session/" + id;
    }

    /// The key of its debrief.
    public String subject() {
        return subject(id.toString());
    }

    /// The same, from a round's id; empty for work outside a round.
    public static String subject(String id) {
        return id.isEmpty() ? "" : SUBJECT + "/" + id;
    }

    /// Whether it ended in its first third, or would if it ended now.
    public boolean isEarly(Instant now) {
        return Points.isEarly(used(now), Duration.ofMinutes(plan.minutes()));
    }

    /// Whether it's an assessment whose time has run out. Other rounds may go over.
    public boolean isOutOfTime(Instant now) {
        return plan.isAssessment() && !ended() && used(now).toMinutes() >= plan.minutes();
    }

    /// Practice entries for the round's exercises. Problems and interviews on their own pages record their own.
    ///
    /// @param grade of a friend, which schedules their review
    public List<PracticeEntry> done(Optional<Grade> grade) {
        Instant at = endedAt.orElse(startedAt);
        return items.stream()
                .filter(asked -> !asked.isProblem() && asked.room().isEmpty())
                .map(asked -> new PracticeEntry(
                        id + "/" + asked.index(),
                        asked.exercise(),
                        grade.map(RoundState::rating),
                        "",
                        asked.spent(),
                        at))
                .toList();
    }

    private static Rating rating(Grade vote) {
        return switch (vote) {
            case STRONG_NO -> Rating.AGAIN;
            case NO -> Rating.HARD;
            case YES -> Rating.GOOD;
            case STRONG_YES -> Rating.EASY;
        };
    }

    /// Time spent in a stage of an exercise.
    public Duration used(int atItem, int stage, Instant now) {
        RoundExerciseState there = items.get(atItem);
        long millis = there.millisByStage().getOrDefault(stage, 0L);
        boolean running = atItem == item && stage == there.stage();
        return Duration.ofMillis(millis).plus(running ? running(now) : Duration.ZERO);
    }

    /// Time spent on an exercise.
    public Duration usedOn(int atItem, Instant now) {
        return items.get(atItem).used().plus(atItem == item ? running(now) : Duration.ZERO);
    }

    /// Time spent in the whole round, excluding pauses.
    public Duration used(Instant now) {
        return items.stream().map(RoundExerciseState::used).reduce(running(now), Duration::plus);
    }

    private Duration running(Instant now) {
        return runningSince
                .map(since -> Duration.between(since, now))
                .filter(Duration::isPositive) // a clock may have been set back
                .orElse(Duration.ZERO);
    }

    /// Whether the interviewer has another question after this exercise.
    public boolean hasAnother(RoundExerciseState exercise) {
        return exercise.index() + 1 < plan.items().size();
    }
}
