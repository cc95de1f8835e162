package onsite.coach.mock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;
import onsite.coach.session.Points;
import onsite.coach.session.ScoreRow;
import onsite.debrief.Fact;
import onsite.exercise.interview.Grade;
import onsite.exercise.text.HumanFormat;

/// Scores one program that grows through four stages against the clock, such as a task with levels.
///
/// | points | for |
/// |--:|---|
/// | 16 | 4 for each stage that passes in time, or 2 if it nearly does |
/// | 2 | no hints; each costs a point |
/// | 2 | finishing with ten minutes left |
///
/// @param noun what the exercise calls a stage, such as `Level`
/// @param limit the length of the round
/// @param early whether the round ended in its first third
public record TimedStagesScore(
        String noun, List<Stage> stages, Duration limit, boolean early, int hints, boolean readSolution) {
    private static final int STAGE_POINTS = 16;
    private static final int BONUS = 2;
    private static final Duration SPARE = Duration.ofMinutes(10);

    /// The candidate's work on one stage.
    ///
    /// @param passedAt the round's timer when it first passed
    /// @param nearly whether a submission in time passed 90% of its own tests, and all earlier ones
    /// @param submissions up to the one that passed
    /// @param broken the earlier stages whose tests those submissions failed, 1-based
    /// @param rewritten the old lines that it took to pass; shown, but not scored
    public record Stage(
            int minutes,
            Optional<Duration> passedAt,
            boolean nearly,
            int submissions,
            List<Integer> broken,
            Optional<Integer> rewritten) {
        public Stage {
            broken = List.copyOf(broken);
        }
    }

    public TimedStagesScore {
        stages = List.copyOf(stages);
    }

    public Measurement measurement() {
        List<ScoreRow> rows = new ArrayList<>();
        for (int index = 0; index < stages.size(); index++) {
            rows.add(stage(index));
        }
        rows.add(help());
        rows.add(pace());
        int points = rows.stream().mapToInt(ScoreRow::points).sum();
        Grade vote = Points.vote(points, hints == 0);
        if ((readSolution || hints > Hints.MOST * stages.size()) && vote.isForHiring()) {
            vote = Grade.NO;
        }
        boolean tooSoon =
                early && !readSolution && !vote.isForHiring() && stages.stream().noneMatch(this::hasFailed);
        List<Fact> facts = new ArrayList<>(List.of(new Fact("Points", points + " of " + Points.MOST, "")));
        rows.forEach(row -> facts.add(row.fact()));
        return Measurement.judged(
                Stream.concat(Stream.of(progress()), remark().stream()).toList(),
                facts,
                tooSoon ? Optional.empty() : Optional.of(vote));
    }

    private Optional<String> remark() {
        if (readSolution || hints > 0) {
            return Optional.of(help().measured());
        }
        return metExpectation()
                ? Optional.of("That's what we'd expect in " + limit.toMinutes() + " minutes.")
                : Optional.empty();
    }

    /// Whether only the last stage is missing, in a round that's too short for all of them.
    private boolean metExpectation() {
        return stages.stream().mapToInt(Stage::minutes).sum() > limit.toMinutes()
                && !isInTime(stages.getLast())
                && stages.stream().filter(this::isInTime).count() == stages.size() - 1;
    }

    private boolean isInTime(Stage stage) {
        return stage.passedAt().filter(at -> at.compareTo(limit) <= 0).isPresent();
    }

    private boolean hasFailed(Stage stage) {
        return stage.submissions() > 0 && stage.passedAt().isEmpty();
    }

    private String progress() {
        String plural = noun.toLowerCase(Locale.ROOT) + "s";
        long passed = stages.stream().filter(this::isInTime).count();
        if (passed == stages.size()) {
            return "You passed all " + passed + " " + plural + ".";
        }
        return passed == 0
                ? "No " + plural + " passed in time."
                : "You passed " + passed + " of " + stages.size() + " " + plural + ".";
    }

    private ScoreRow stage(int index) {
        Stage stage = stages.get(index);
        String name = noun + " " + (index + 1);
        int most = STAGE_POINTS / stages.size();
        Optional<Duration> began =
                index == 0 ? Optional.of(Duration.ZERO) : stages.get(index - 1).passedAt();
        return new ScoreRow(
                name,
                isInTime(stage) ? most : stage.nearly() ? most / 2 : 0,
                most,
                outcome(stage, began) + sideEffects(stage));
    }

    private String outcome(Stage stage, Optional<Duration> began) {
        String submissions = HumanFormat.count(stage.submissions(), "submission");
        String nearly = stage.nearly() && !isInTime(stage) ? " You had passed at least 90% of its tests in time." : "";
        if (stage.passedAt().isPresent()) {
            Duration took = stage.passedAt().get().minus(began.orElse(Duration.ZERO));
            return stage.submissions() == 0
                    ? "You passed it together with a later one."
                    : "Passed%s in %s, with %s. We planned %d minutes.%s"
                            .formatted(
                                    isInTime(stage) ? "" : " after the time was up,",
                                    HumanFormat.clock(took),
                                    submissions,
                                    stage.minutes(),
                                    nearly);
        }
        if (stage.submissions() > 0) {
            return "It still failed after " + submissions + "." + nearly;
        }
        return began.isPresent() ? "You didn't submit anything for it." : "You didn't get to it.";
    }

    private String sideEffects(Stage stage) {
        var sentences = new StringJoiner(" ", "\n", "").setEmptyValue("");
        for (int earlier : stage.broken()) {
            sentences.add("A submission broke " + noun.toLowerCase(Locale.ROOT) + " " + earlier + ".");
        }
        stage.rewritten()
                .ifPresent(lines -> sentences.add(
                        lines == 0
                                ? "You only added code."
                                : "You changed " + HumanFormat.count(lines, "line") + " of your old code."));
        return sentences.toString();
    }

    private ScoreRow help() {
        String used = readSolution
                ? "You read the solution first."
                : "You used " + (hints == 0 ? "no hints" : HumanFormat.count(hints, "hint")) + ".";
        int points = readSolution ? 0 : Math.max(0, BONUS - hints);
        return new ScoreRow("Hints", points, BONUS, used);
    }

    private Duration end() {
        return stages.getLast().passedAt().orElse(limit);
    }

    private ScoreRow pace() {
        Duration left = limit.minus(end());
        String measured = isInTime(stages.getLast())
                ? "You finished with " + HumanFormat.clock(left) + " left."
                : "You didn't pass the last " + noun.toLowerCase(Locale.ROOT) + " in time.";
        boolean quick = left.compareTo(SPARE) >= 0;
        return new ScoreRow(
                "Pace",
                quick ? BONUS : 0,
                BONUS,
                measured + (quick ? "" : " These points are for finishing ten minutes early."));
    }
}
