package onsite.app.study.lessons;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.app.platform.context.Feature;
import onsite.app.platform.report.GradedSubmission;
import onsite.app.platform.report.Report;
import onsite.app.platform.report.ReportBlock;
import onsite.app.platform.report.VerdictBadge;
import onsite.app.platform.submissions.VerdictOnlyGrader;
import onsite.app.study.lessons.ClaimResult.Fact;
import onsite.catalog.InputNotation;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Judgement.Counterexample;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.JudgingListener;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;

/// The result of a [JudgeClaim] in one language.
///
/// @param onInput the run on the claim's own input
/// @param signature empty unless the exercise is a coding problem
record JudgeRun(
        JudgeClaim claim,
        Judgement judgement,
        Optional<CaseResult> onInput,
        Optional<Signature> signature,
        Report report) {

    static JudgeRun of(JudgeClaim claim, Submission code, Grader grader, List<Feature> features, LoadedContent content)
            throws InterruptedException {
        Optional<Signature> signature =
                content.catalog().problem(code.exercise()).map(Problem::signature);
        // Measuring takes seconds, and so does explaining a timeout.
        boolean explains = signature.isEmpty()
                || claim.expected().containsKey("time")
                || !List.of("accepted", "time-limit-exceeded")
                        .contains(claim.expected().getOrDefault("verdict", ""));
        Judgement judgement = (explains ? grader : VerdictOnlyGrader.onAllTests(grader))
                .grade(code, claim.scope(), JudgingListener.NONE);
        Optional<CaseResult> onInput = Optional.empty();
        if (claim.input().isPresent()) {
            var scope = new TestScope.Custom(List.of(claim.input().get()));
            onInput = grader.grade(code, scope, JudgingListener.NONE).cases().stream()
                    .findFirst();
        }
        var graded = new GradedSubmission(code, claim.scope(), judgement, Optional.empty());
        Report report = features.stream()
                .flatMap(feature -> feature.report(graded, content).stream())
                .findFirst()
                .orElseGet(() -> Report.of(
                        judgement,
                        VerdictBadge.of(judgement),
                        "",
                        judgement.verdict() == Verdict.WRONG_ANSWER
                                ? List.of()
                                : List.of(new ReportBlock.Paragraph(judgement
                                        .failure()
                                        .map(Failure::firstMessage)
                                        .orElse("")))));
        return new JudgeRun(claim, judgement, onInput, signature, report);
    }

    /// What happened, under the keys that a claim can expect. A key is missing if it wasn't measured.
    private Map<String, String> found() {
        var found = new LinkedHashMap<String, String>();
        found.put("verdict", judgement.verdict().folder().replace('_', '-'));
        found.put(
                "says",
                (report.summary() + " "
                                + judgement.failure().map(Failure::message).orElse("") + " " + remarks())
                        .strip());
        judgement
                .complexity()
                .flatMap(MeasuredComplexity::measured)
                .map(ComplexityClass::notation)
                .ifPresent(time -> found.put("time", time));
        smallest().ifPresent(it -> found.put("smallest", input(it.input())));
        onInput.ifPresent(run -> found.put("returns", returned(run)));
        return found;
    }

    private String remarks() {
        List<String> titles = new ArrayList<>();
        for (ReportBlock block : report.blocks()) {
            if (block instanceof ReportBlock.Remarks review) {
                review.remarks().forEach(remark -> titles.add(remark.title()));
            }
        }
        return String.join(" ", titles);
    }

    /// Whether the computer was too busy to measure what the claim is about.
    boolean isUndecided() {
        return claim.expected().containsKey("time") && !found().containsKey("time");
    }

    /// A sentence for each expectation that it doesn't meet.
    List<String> mistakes() {
        Map<String, String> found = found();
        List<String> mistakes = new ArrayList<>();
        claim.expected().forEach((key, expected) -> {
            String actual = found.getOrDefault(key, "missing");
            boolean holds = key.equals("says")
                    ? actual.contains(expected)
                    : bare(actual).equals(bare(expected));
            if (!holds && !(key.equals("time") && isUndecided())) {
                mistakes.add("in %s, %s is “%s”, not “%s”%s"
                        .formatted(
                                judgement.language().label(),
                                key,
                                actual,
                                expected,
                                key.equals("verdict") ? ": " + found.get("says") : ""));
            }
        });
        return mistakes;
    }

    private static String bare(String text) {
        return text.replaceAll("[\\s,]+", " ");
    }

    ClaimResult result() {
        List<Fact> facts = new ArrayList<>();
        onInput.ifPresent(run -> {
            String input = claim.input().orElseThrow();
            facts.addAll(compared("Input", input, returned(run), run.expected()));
        });
        if (claim.expected().containsKey("time")) {
            Optional.ofNullable(found().get("time"))
                    .ifPresent(time -> facts.add(new Fact(
                            "Measured time", "O(" + time.replace("^2", "²").replace("^3", "³") + ")")));
        }
        if (isUndecided()) {
            facts.add(new Fact("Measured time", "Unclear, because this computer was busy"));
        }
        smallest()
                .filter(it -> !claim.input().equals(Optional.of(it.input())))
                .ifPresent(it -> facts.addAll(compared(
                        "Smallest failing input",
                        it.input(),
                        it.answer().map(value -> answer(it.input(), value)).orElse(it.message()),
                        Optional.of(it.expected()))));
        return new ClaimResult.Judged(facts, report, isFinal(), answers());
    }

    /// Whether later readers may get this result: it's what the lesson says, and the computer didn't cause it.
    private boolean isFinal() {
        boolean ranOnInput = claim.input().isEmpty()
                || onInput.filter(run -> isRepeatable(run.verdict())).isPresent();
        return ranOnInput
                && isRepeatable(judgement.verdict())
                && !isUndecided()
                && mistakes().isEmpty();
    }

    /// A timeout may come from a busy computer, unless the lesson predicts it.
    private boolean isRepeatable(Verdict verdict) {
        if (verdict == Verdict.TIME_LIMIT_EXCEEDED) {
            return "time-limit-exceeded".equals(claim.expected().get("verdict"));
        }
        return verdict != Verdict.JUDGE_ERROR;
    }

    /// The right predictions; none unless the run went as the lesson says.
    private List<String> answers() {
        if (isUndecided() || !mistakes().isEmpty()) {
            return List.of();
        }
        List<String> answers = new ArrayList<>(claim.answers());
        Map.Entry<String, String> asked = claim.expected().firstEntry();
        if (asked != null && List.of("returns", "time").contains(asked.getKey())) {
            answers.add(asked.getValue());
        }
        return List.copyOf(answers);
    }

    private List<Fact> compared(String label, String input, String returned, Optional<String> expected) {
        return List.of(
                new Fact(label, withNames(input(input), claim.names())),
                new Fact("This code returns", returned),
                new Fact(
                        "Correct code returns",
                        expected.map(value -> answer(input, value)).orElse("")));
    }

    private Optional<Counterexample> smallest() {
        return signature.isPresent() ? judgement.failure().flatMap(Failure::smallest) : Optional.empty();
    }

    private String returned(CaseResult run) {
        return run.actual()
                .map(value -> answer(claim.input().orElseThrow(), value))
                .orElse(run.verdict().label());
    }

    private String input(String json) {
        return InputNotation.showInput(signature.orElseThrow(), json);
    }

    /// @param input with one parameter on each line
    static String withNames(String input, List<String> names) {
        List<String> lines = input.lines().toList();
        if (lines.size() != names.size() || isReordered(lines, names)) {
            return input;
        }
        return IntStream.range(0, lines.size())
                .mapToObj(i -> lines.get(i).replaceFirst("^\\w+ = ", names.get(i) + " = "))
                .collect(Collectors.joining("\n"));
    }

    /// Whether one of the names belongs to a parameter in another position.
    private static boolean isReordered(List<String> lines, List<String> names) {
        return IntStream.range(0, lines.size()).anyMatch(i -> {
            int position = names.indexOf(lines.get(i).split(" = ", 2)[0]);
            return position >= 0 && position != i;
        });
    }

    private String answer(String input, String json) {
        return InputNotation.showAnswer(signature.orElseThrow(), input, json);
    }
}
