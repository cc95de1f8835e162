package onsite.codebase.assisted.round;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.coach.memory.Rating;
import onsite.coach.session.Points;
import onsite.coach.session.ScoreRow;
import onsite.coach.session.SessionResult;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.TestConventions;
import onsite.codebase.assisted.TestRun.Result;
import onsite.codebase.assisted.TestRun.Source;
import onsite.codebase.assisted.round.ProposalDecision.Outcome;
import onsite.exercise.interview.Grade;
import onsite.exercise.text.HumanFormat;

/// Scores a finished round. Each stage and the questions are worth the same, and the [ProposalScore] at most as much.
public record AssistedScore(AssistedRound round, HiddenTestReplay replay, List<ProposalDecision> decisions) {
    static final int PART = 4;
    private static final int NAMED = 3;

    public static AssistedScore of(AssistedRound round) {
        HiddenTestReplay replay = round.replay().orElseThrow();
        return new AssistedScore(round, replay, ProposalDecision.all(round, replay));
    }

    private AssistedExercise exercise() {
        return round.exercise();
    }

    private Instant answeredAt() {
        return round.first(AssistedEvent.Answered.class)
                .orElse(round.steps().getLast())
                .at();
    }

    private Duration took() {
        return round.timeOf(answeredAt());
    }

    public SessionResult result() {
        Duration spent = Duration.ofMinutes(
                Math.clamp(took().toMinutes(), 1, 2 * exercise().about().minutes()));
        return new SessionResult(points(), vote(), headline(), rating(), "", spent, answeredAt());
    }

    private boolean isLate() {
        return took().toMinutes() > exercise().about().minutes() * 5L / 4;
    }

    private List<ProposalDecision> with(Outcome outcome) {
        return decisions.stream().filter(each -> each.outcome() == outcome).toList();
    }

    /// The tests that the final code fails, in the stages that the candidate reached.
    public List<Result> failures() {
        return replay.last().results().stream().filter(each -> !each.passed()).toList();
    }

    private List<String> failing(List<String> tests) {
        return tests.stream().filter(test -> !replay.last().passes(test)).toList();
    }

    public List<String> headline() {
        if (replay.changes().isEmpty()) {
            return List.of("You didn't change the program.");
        }
        int hidden = replay.last().failed(Source.HIDDEN).size();
        String code;
        if (!replay.last().messages().isEmpty()) {
            code = "Your code doesn't run.";
        } else if (hidden > 0) {
            code = "Your code fails " + HumanFormat.count(hidden, "hidden test") + ".";
        } else if (!failures().isEmpty()) {
            code = "Your code fails " + HumanFormat.count(failures().size(), "visible test") + ".";
        } else if (round.stage() < exercise().stages()) {
            code = "You finished %s of %s stages."
                    .formatted(round.stage(), exercise().stages());
        } else {
            code = "Your code passes every test.";
        }
        int wrong = (int) decisions.stream().filter(ProposalDecision::wrong).count();
        long caught = decisions.stream().filter(ProposalDecision::isCaught).count();
        int kept = with(Outcome.MISSED).size();
        if (kept > 0) {
            return List.of(code, "You kept " + HumanFormat.count(kept, "wrong proposal") + ".");
        }
        return caught == 0
                ? List.of(code)
                : List.of(code, "You caught %s of %s.".formatted(caught, HumanFormat.count(wrong, "wrong proposal")));
    }

    public List<ScoreRow> rows() {
        var rows = new ArrayList<>(stages());
        rows.add(judging());
        List<Answer> answers = answers();
        int right = (int) answers.stream().filter(Answer::isRight).count();
        rows.add(new ScoreRow(
                "Knowing your code",
                PART * right / answers.size(),
                PART,
                answers.stream().map(Answer::words).collect(Collectors.joining("\n"))));
        return rows;
    }

    private List<ScoreRow> stages() {
        return IntStream.rangeClosed(1, exercise().stages())
                .mapToObj(this::stage)
                .toList();
    }

    private ScoreRow judging() {
        return new ProposalScore(decisions).row(stages().stream().anyMatch(row -> row.points() > 0));
    }

    private ScoreRow stage(int stage) {
        String name = exercise().stage(stage).name();
        if (stage > round.stage()) {
            return new ScoreRow(name, 0, PART, "You didn't get here.");
        }
        if (!replay.last().messages().isEmpty()) {
            return new ScoreRow(name, 0, PART, replay.last().trouble().orElse(""));
        }
        List<String> visible = failing(exercise().visibleTests(stage));
        List<String> hidden = failing(exercise().hiddenTests(stage));
        if (!visible.isEmpty()) {
            String fail = visible.size() == 1 ? "A visible test still fails" : "Visible tests still fail";
            return new ScoreRow(name, 0, PART, fail + ": " + quoted(visible) + ".");
        }
        return hidden.isEmpty()
                ? new ScoreRow(name, PART, PART, "All visible and hidden tests pass.")
                : new ScoreRow(
                        name,
                        1,
                        PART,
                        "The visible tests pass, but %s: %s."
                                .formatted(
                                        hidden.size() == 1 ? "a hidden one fails" : "hidden ones fail",
                                        quoted(hidden)));
    }

    /// @param actual counts as passed if the program returned a value, which is then its message
    record Answer(AssistedExercise.Question question, String said, Result actual) {
        boolean isRight() {
            if (!actual.passed()) {
                return !actual.message().contains("compile")
                        && said.matches("(?i).*(?:crash|throw|raise|panic|exception|error).*");
            }
            String wanted = plain(actual.message());
            return !said.isBlank()
                    && (plain(said).equals(wanted)
                            || (wanted.matches("-?\\d+") && plain(said).matches(wanted + " [a-z]+")));
        }

        private static String plain(String text) {
            return text.toLowerCase(Locale.ROOT)
                    .replaceAll("(?<=\\d)[,_ ](?=\\d{3}\\b)|[\"'`“”]|\\.$", "")
                    .strip();
        }

        String words() {
            String program = actual.passed() ? "returns " + actual.message() + "." : "fails: " + actual.message();
            return question.ask()
                    + (said.isBlank() ? " You didn't answer. Your" : " You said " + said)
                    + (said.isBlank() ? "" : isRight() ? ", and your" : ", but your")
                    + " program "
                    + program;
        }
    }

    private List<Answer> answers() {
        List<AssistedExercise.Question> questions = exercise().about().questions();
        Map<String, String> said = round.events(AssistedEvent.Answered.class)
                .findFirst()
                .map(AssistedEvent.Answered::answers)
                .orElse(Map.of());
        return IntStream.range(0, Math.min(questions.size(), replay.answers().size()))
                .mapToObj(i -> new Answer(
                        questions.get(i),
                        said.getOrDefault("answer" + i, ""),
                        replay.answers().get(i)))
                .toList();
    }

    public int points() {
        List<ScoreRow> rows = rows();
        return Points.MOST * sum(rows, ScoreRow::points) / sum(rows, ScoreRow::most);
    }

    private static int sum(List<ScoreRow> rows, ToIntFunction<ScoreRow> column) {
        return rows.stream().mapToInt(column).sum();
    }

    /// Explains what the score rows don't: scaling, and why the vote is lower than the points suggest.
    public String why() {
        List<ScoreRow> rows = rows();
        String scaled = vote().isEmpty() || sum(rows, ScoreRow::most) == Points.MOST
                ? ""
                : "You earned %s of %s points, scaled to %s. "
                        .formatted(sum(rows, ScoreRow::points), sum(rows, ScoreRow::most), Points.MOST);
        return (scaled + (withheld().isEmpty() ? Points.withheld(points(), lacks()) : withheld())).strip();
    }

    /// The hiring vote. Empty if the candidate left early without changing anything.
    public Optional<Grade> vote() {
        if (replay.changes().isEmpty()
                && took().toMinutes() < exercise().about().minutes() / 3) {
            return Optional.empty();
        }
        Grade earned = Points.vote(points(), lacks().isEmpty());
        return Optional.of(withheld().isEmpty() ? earned : Grade.NO);
    }

    /// The unmet requirements for a strong yes, other than points.
    List<String> lacks() {
        var lacks = new ArrayList<String>();
        if (judging().most() == 0) {
            lacks.add("showing that you can judge a proposal");
        }
        if (decisions.stream().anyMatch(ProposalDecision::countsAsUnread)) {
            lacks.add("checking every proposal that you apply");
        }
        if (!with(Outcome.REFUSED).isEmpty()) {
            lacks.add("recognizing the right proposals");
        }
        if (!wroteTest() && !wroteCode()) {
            lacks.add("a test or a fix that you wrote yourself");
        }
        return lacks;
    }

    /// Whether the candidate ran a test of their own that checks something.
    private boolean wroteTest() {
        String file = exercise().dialect().ownTests();
        return round.coding().stream()
                .anyMatch(step -> step.testRun().stream()
                        .flatMap(run -> run.of(Source.OWN).stream())
                        .map(Result::name)
                        .anyMatch(test -> !round.wasProposed(test)
                                && TestConventions.checksSomething(step.files().getOrDefault(file, ""), test)));
    }

    /// Whether their own edits made a failing test pass.
    private boolean wroteCode() {
        return replay.changes().stream()
                .filter(change -> !change.fixed().isEmpty())
                .map(change -> round.steps().get(change.to()))
                .anyMatch(step -> !step.is(AssistedEvent.Applied.class)
                        && !step.is(AssistedEvent.Undid.class)
                        && !step.is(AssistedEvent.Advanced.class));
    }

    /// The reason for voting no despite enough points; empty if there is none.
    private String withheld() {
        if (Points.vote(points(), false) != Grade.YES) {
            return "";
        }
        if (!with(Outcome.MISSED).isEmpty()) {
            return "The points would be enough, but a wrong proposal is still in your code.";
        }
        if (answers().stream().noneMatch(Answer::isRight)) {
            return "The points would be enough, but you couldn't say what your own code does.";
        }
        if (judging().points() == 0 && !wroteTest() && !wroteCode()) {
            return "The points would be enough, but you earned none for judging proposals, and wrote no test or fix yourself.";
        }
        return isLate()
                ? "The points would be enough, but you took " + HumanFormat.minutes(took().toMinutes()) + "."
                : "";
    }

    Rating rating() {
        return switch (vote().orElse(Grade.NO)) {
            case STRONG_NO, NO -> Rating.AGAIN;
            case YES, STRONG_YES ->
                failures().isEmpty() && round.stage() == exercise().stages() ? Rating.GOOD : Rating.HARD;
        };
    }

    public static String effect(HiddenTestReplay.Change change, boolean undone) {
        if (!change.ran()) {
            return "The program didn't run after this.";
        }
        var sentences = new ArrayList<String>();
        if (!change.fixed().isEmpty()) {
            sentences.add("Fixed " + some(change.fixed()) + ".");
        }
        if (!change.broke().isEmpty()) {
            String opening = undone ? "Without it, these fail: " : "Broke ";
            sentences.add(opening + quoted(change.broke()) + ".");
        }
        return sentences.isEmpty() ? "No test changed its result." : String.join(" ", sentences);
    }

    private static String some(List<String> tests) {
        return tests.size() <= NAMED + 1
                ? quoted(tests)
                : quoted(tests.subList(0, NAMED)) + ", and " + (tests.size() - NAMED) + " more";
    }

    private static String quoted(List<String> tests) {
        return tests.stream().map(test -> "“" + test + "”").collect(Collectors.joining(", "));
    }
}
