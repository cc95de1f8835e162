package onsite.app.platform.rounds;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.store.SessionId;
import onsite.coach.mock.MockLoop.LoopRound;
import onsite.coach.mock.MockLoop.RoundExercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.Round;
import onsite.exercise.interview.RoundOutline;
import onsite.exercise.interview.RoundType;

/// A round's configuration, stored as its first event.
///
/// @param loop that it belongs to; empty for a standalone round
/// @param number in its loop, 1-based
/// @param items the exercises, in order; empty if none could be drawn
/// @param foreseen the mastery of its kind's topics when it started, for exports; from 0 to 1; empty if unknown
/// @param shared whether a friend conducts it through a link
/// @param reader whether its words go to a reader. A friend grades them instead
/// @param binding whether help and an unanswered last question count against the candidate, the strong answers wait
///     for the follow-up questions, and it counts as not passed unless it gets a grade. A friend may never grade theirs
/// @param picked whether the candidate chose the problem, on a page that shows it
public record RoundPlan(
        Optional<SessionId> loop,
        int number,
        RoundType type,
        String name,
        int minutes,
        List<Item> items,
        OptionalDouble foreseen,
        boolean shared,
        boolean reader,
        boolean binding,
        boolean picked)
        implements MockEvent {
    static final int NUMBER_MAX = 20;
    static final int MINUTES_MAX = 24 * 60;

    /// @param traced whether the candidate can't run their code, and traces their tests by hand
    /// @param assessed whether it's a problem of an online assessment
    /// @param kind the id of the kind of round that the candidate started. Empty in a loop
    public record Item(
            RoundType type, ExerciseId exercise, int minutes, boolean traced, boolean assessed, Optional<String> kind) {
        public Item(RoundType type, ExerciseId exercise, int minutes) {
            this(type, exercise, minutes, false, false);
        }

        public Item(RoundType type, ExerciseId exercise, int minutes, boolean traced, boolean assessed) {
            this(type, exercise, minutes, traced, assessed, Optional.empty());
        }

        private static Item of(RoundExercise drawn, Round round) {
            boolean isProblem = drawn.exercise().is(ExerciseId.PROBLEM);
            boolean assessed = isProblem && round.isAssessment();
            boolean traced = isProblem && !assessed && !round.runsCode();
            return new Item(drawn.type(), drawn.exercise(), (int) drawn.share().toMinutes(), traced, assessed);
        }
    }

    public RoundPlan {
        items = List.copyOf(items);
    }

    /// A round that Onsite conducts.
    public RoundPlan(
            Optional<SessionId> loop,
            int number,
            RoundType type,
            String name,
            int minutes,
            List<Item> items,
            OptionalDouble foreseen) {
        this(loop, number, type, name, minutes, items, foreseen, false, true, true, false);
    }

    public RoundPlan withFriend() {
        return new RoundPlan(loop, number, type, name, minutes, items, foreseen, true, false, false, picked);
    }

    public static RoundPlan single(Slug problem, int minutes) {
        return single(RoundType.CODING, ExerciseId.problem(problem), minutes);
    }

    /// A round with one exercise that belongs to no loop.
    public static RoundPlan single(RoundType type, ExerciseId exercise, int minutes) {
        return new RoundPlan(
                Optional.empty(),
                1,
                type,
                type.label(),
                minutes,
                List.of(new Item(type, exercise, minutes)),
                OptionalDouble.empty());
    }

    /// One of a company's rounds, outside a loop.
    public static RoundPlan single(LoopRound round) {
        return of(Optional.empty(), round);
    }

    public static RoundPlan of(SessionId loop, LoopRound round) {
        return of(Optional.of(loop), round);
    }

    private static RoundPlan of(Optional<SessionId> loop, LoopRound round) {
        return new RoundPlan(
                loop,
                round.number(),
                round.round().type(),
                round.round().name(),
                round.round().minutes(),
                round.exercises().stream()
                        .map(drawn -> Item.of(drawn, round.round()))
                        .toList(),
                OptionalDouble.empty());
    }

    /// Whether it's an online assessment: several problems on one clock, with no interviewer.
    public boolean isAssessment() {
        return items.stream().anyMatch(Item::assessed);
    }

    /// The outline of one of its exercises. A coding problem's stages fit the time that this round gives each
    /// problem.
    public RoundOutline fit(RoundOutline usual) {
        if (usual.round() != RoundType.CODING) {
            return usual;
        }
        return usual.within(items.stream()
                .filter(item -> item.type() == RoundType.CODING)
                .mapToInt(Item::minutes)
                .max()
                .orElse(0));
    }

    public RoundPlan foreseeing(OptionalDouble mastery) {
        return new RoundPlan(loop, number, type, name, minutes, items, mastery, shared, reader, binding, picked);
    }

    public RoundPlan withoutLoop() {
        return new RoundPlan(
                Optional.empty(), number, type, name, minutes, items, foreseen, shared, reader, binding, picked);
    }

    public RoundPlan ofKind(String kind) {
        List<Item> named = items.stream()
                .map(it -> new Item(it.type, it.exercise, it.minutes, it.traced, it.assessed, Optional.of(kind)))
                .toList();
        return new RoundPlan(loop, number, type, name, minutes, named, foreseen, shared, reader, binding, picked);
    }

    public RoundPlan asPicked() {
        return new RoundPlan(loop, number, type, name, minutes, items, foreseen, shared, reader, binding, true);
    }

    /// Whether it gets no vote until somebody has read its words. A coding round without a story gets one anyway.
    public boolean needsReader() {
        return reader
                && items.stream()
                        .map(Item::exercise)
                        .anyMatch(id -> id.is(ExerciseId.QUESTION) || id.is(ExerciseRegistry.SYSTEM_DESIGN));
    }

    /// Such as `Round 2: Coding`.
    public String title() {
        return "Round " + number + ": " + name;
    }

    boolean isValid() {
        return number >= 1 && number <= NUMBER_MAX && minutes >= 0 && minutes <= MINUTES_MAX;
    }
}
