package onsite.app.platform.roundkinds;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.platform.rounds.Measure;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.rounds.StandardMeasure;
import onsite.catalog.interview.Bar;
import onsite.debrief.Tool;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.Round;
import onsite.exercise.interview.RoundType;

/// A kind of mock round, such as a bug squash. It's only a description: the runner holds every round the same way.
///
/// @param id the `type` that starts it, in a form or over MCP. Rounds store it, so never change it
/// @param exerciseKind the prefix of its exercises' ids, such as `question`
/// @param countsAs for readiness and the hiring decision
/// @param menu empty if the Mock page doesn't list it
/// @param bar names its interviewer's brief and its bar, which are content files
/// @param room where the candidate works
/// @param script the prepared facts, hints and follow-ups of each exercise. A question needs none
/// @param tools its own, for the interviewer while the round runs, and for the coach afterward
/// @param measure finds its facts and its ceiling
/// @param overMcp whether an assistant can start it
public record RoundKind(
        String id,
        String exerciseKind,
        RoundType countsAs,
        RoundLength length,
        Optional<MenuEntry> menu,
        ExerciseDraw draw,
        Bar bar,
        Room room,
        Optional<InterviewScript> script,
        Function<Sitting, List<Tool>> tools,
        Measure measure,
        boolean overMcp) {
    /// One exercise of a round, as a tool sees it.
    ///
    /// @param workspace empty for a coding problem or a question
    public record Sitting(RoundState round, RoundExerciseState item, Optional<Workspace> workspace) {}

    /// @param position lower ones come first
    public record MenuEntry(int position, String label) {}

    /// Starts with any exercise of this kind, on the round's page, with the usual bar of its type, and measured by its
    /// verdicts.
    public static Builder builder(String id, String exerciseKind, RoundType countsAs, RoundLength length) {
        return new Builder(id, exerciseKind, countsAs, length);
    }

    public RoundKind withScript(InterviewScript other) {
        return new RoundKind(
                id, exerciseKind, countsAs, length, menu, draw, bar, room, Optional.of(other), tools, measure, overMcp);
    }

    /// The last of an interview's rounds that this kind can stand in for.
    public Optional<Round> lastOf(List<Round> rounds) {
        return rounds.reversed().stream().filter(this::holds).findFirst();
    }

    /// A domain round mixes subjects, so a kind for one of them, such as SQL, doesn't hold it.
    boolean holds(Round round) {
        boolean isOneSubject = countsAs == RoundType.DOMAIN && !(draw instanceof ExerciseDraw.AsInLoop);
        return round.type() == countsAs && round.isAssessment() == isAssessment() && !isOneSubject;
    }

    /// Whether it has several problems on one clock, and no interviewer.
    public boolean isAssessment() {
        return measure == StandardMeasure.TESTS;
    }

    /// Such as `Bug squash`.
    public String label() {
        return menu.map(MenuEntry::label).orElse(countsAs.label());
    }

    /// A single round of this kind.
    public RoundPlan plan(ExerciseInfo exercise) {
        return RoundPlan.single(countsAs, exercise.id(), length.minutes().applyAsInt(exercise));
    }

    public static final class Builder {
        private final String id;
        private final String exerciseKind;
        private final RoundType countsAs;
        private final RoundLength length;
        private Optional<MenuEntry> menu = Optional.empty();
        private ExerciseDraw draw = new ExerciseDraw.OfKind(_ -> true);
        private Room room = new Room.RoundPage();
        private Bar bar;
        private Function<Sitting, List<Tool>> tools = _ -> List.of();
        private Measure measure = StandardMeasure.VERDICTS;
        private Optional<InterviewScript> script = Optional.empty();
        private boolean overMcp;

        private Builder(String id, String exerciseKind, RoundType countsAs, RoundLength length) {
            this.id = id;
            this.exerciseKind = exerciseKind;
            this.countsAs = countsAs;
            this.length = length;
            this.bar = Bar.of(countsAs, exerciseKind.equals(ExerciseId.QUESTION));
        }

        public Builder menu(int position, String label) {
            this.menu = Optional.of(new MenuEntry(position, label));
            return this;
        }

        public Builder draw(ExerciseDraw draw) {
            this.draw = draw;
            return this;
        }

        public Builder room(Room room) {
            this.room = room;
            return this;
        }

        public Builder bar(Bar bar) {
            this.bar = bar;
            return this;
        }

        public Builder tools(Function<Sitting, List<Tool>> tools) {
            this.tools = tools;
            return this;
        }

        public Builder measure(Measure measure) {
            this.measure = measure;
            return this;
        }

        public Builder script(InterviewScript script) {
            this.script = Optional.of(script);
            return this;
        }

        public Builder overMcp() {
            this.overMcp = true;
            return this;
        }

        public RoundKind build() {
            return new RoundKind(
                    id, exerciseKind, countsAs, length, menu, draw, bar, room, script, tools, measure, overMcp);
        }
    }
}
