package onsite.judge;

import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import onsite.exercise.BannedTechnique;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Judgement.FollowUp;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.Verdict;
import onsite.judge.explain.ExtraMemoryMeter;
import onsite.judge.source.BannedCodeScanner;
import onsite.judge.tests.BrokenPackageException;
import onsite.judge.tests.CpuLimitCalibrator;
import onsite.judge.tests.TestCase;
import onsite.runner.language.Program;

/// Rejects correct answers that use a technique the statement forbids, and names the line. Breaking a ban that the
/// problem's standard version doesn't have only triggers a follow-up.
///
/// A violation of O(1) space needs two pieces of evidence: a line that allocates something growable, and a byte count
/// that shows it growing.
record BannedTechniqueCheck(ReferenceSolutionRunner solutions, ExtraMemoryMeter memory) {
    void enforce(VerdictExplainer.JudgedRun judged) throws IOException, InterruptedException, BrokenPackageException {
        enforce(judged, judged.cases());
    }

    /// @param cases the tests to measure memory on
    void enforce(VerdictExplainer.JudgedRun judged, List<TestCase> cases)
            throws IOException, InterruptedException, BrokenPackageException {
        if (judged.conclusion().verdict() != Verdict.ACCEPTED
                || judged.problem().limits().bans().isEmpty()) {
            return;
        }
        var code = scanner(judged);
        for (BannedTechnique ban : EnumSet.copyOf(judged.problem().limits().bans())) {
            Optional<BannedCodeScanner.Use> use = code.find(ban);
            if (use.isEmpty()) {
                continue;
            }
            Optional<String> breach = breach(ban, use.get(), judged, cases);
            if (breach.isPresent()) {
                judged.conclusion()
                        .overrule(
                                ban == BannedTechnique.EXTRA_MEMORY
                                        ? Verdict.MEMORY_LIMIT_EXCEEDED
                                        : Verdict.WRONG_ANSWER,
                                Failure.of(
                                        "the answers are right, but " + breach.get(),
                                        Optional.of(use.get().line())));
                return;
            }
        }
    }

    /// Reads only the version that ran.
    private static BannedCodeScanner scanner(VerdictExplainer.JudgedRun judged) {
        Signature signature = judged.problem().signature();
        return new BannedCodeScanner(SolutionVersions.latest(judged.submission(), signature), signature);
    }

    /// Whether the code allocates something growable, although the problem allows only O(1) space.
    static boolean mayUseBannedMemory(VerdictExplainer.JudgedRun judged) {
        return judged.problem().limits().bans().contains(BannedTechnique.EXTRA_MEMORY)
                && scanner(judged).find(BannedTechnique.EXTRA_MEMORY).isPresent();
    }

    /// The first of the follow-up bans that accepted code breaks.
    Optional<FollowUp> followUp(VerdictExplainer.JudgedRun judged)
            throws IOException, InterruptedException, BrokenPackageException {
        for (BannedTechnique ban : new TreeSet<>(judged.problem().limits().followUpBans())) {
            Optional<BannedCodeScanner.Use> use = scanner(judged).find(ban);
            if (use.isPresent()
                    && (ban != BannedTechnique.EXTRA_MEMORY
                            || excess(judged, judged.cases()).isPresent())) {
                String does = switch (ban) {
                    case CHANGING_INPUT -> "modifies the input";
                    case EXTRA_MEMORY -> "allocates memory that grows with the input";
                    default -> "uses " + use.get().code();
                };
                Failure line =
                        Failure.of("your code " + does, Optional.of(use.get().line()));
                return Optional.of(new FollowUp(question(ban), false, Optional.of(line)));
            }
        }
        return Optional.empty();
    }

    private static String question(BannedTechnique ban) {
        return switch (ban) {
            case ADDITION -> "Can you do it without + and -?";
            case DIVISION -> "Can you do it without division?";
            case LIBRARY_SORT -> "Can you do it without the library's sort?";
            case LIBRARY_BIT_COUNT -> "Can you count the bits yourself?";
            case LIBRARY_SQUARE_ROOT -> "Can you find the root yourself?";
            case LIBRARY_POWER, POWER_FUNCTION -> "Can you compute the power yourself?";
            case CHANGING_INPUT -> "Can you do it without modifying the input?";
            case EXTRA_MEMORY -> "Can you do it with O(1) extra space?";
        };
    }

    private Optional<String> breach(
            BannedTechnique ban, BannedCodeScanner.Use use, VerdictExplainer.JudgedRun judged, List<TestCase> cases)
            throws IOException, InterruptedException, BrokenPackageException {
        String uses = "line " + use.line() + " uses " + use.code() + ", and the problem ";
        return switch (ban) {
            case ADDITION -> Optional.of(uses + "asks you to add without + and -");
            case DIVISION -> Optional.of(uses + "doesn't allow division");
            case LIBRARY_SORT -> Optional.of(uses + "doesn't allow the library's sort");
            case LIBRARY_BIT_COUNT -> Optional.of(uses + "asks you to count the bits yourself");
            case LIBRARY_SQUARE_ROOT -> Optional.of(uses + "asks you to find the root yourself");
            case LIBRARY_POWER, POWER_FUNCTION -> Optional.of(uses + "asks you to compute the power yourself");
            case CHANGING_INPUT ->
                Optional.of("line " + use.line() + " modifies the input, and the problem doesn't allow that");
            case EXTRA_MEMORY ->
                excess(judged, cases)
                        .map(excess -> String.format(
                                Locale.ROOT,
                                "the code allocates %,d KiB of extra memory for n=%,d,"
                                        + " and the problem allows only O(1). Start at"
                                        + " line %d",
                                excess.bytes() >> 10,
                                excess.size(),
                                use.line()));
        };
    }

    private Optional<ExtraMemoryMeter.Excess> excess(VerdictExplainer.JudgedRun judged, List<TestCase> cases)
            throws IOException, InterruptedException, BrokenPackageException {
        Problem problem = judged.problem();
        if (cases.stream().noneMatch(TestCase::isSized)) {
            return Optional.empty();
        }
        Language language = judged.submission().language();
        Language compared = CpuLimitCalibrator.referenceLanguage(problem, language);
        try (Program reference = solutions.compiled(problem, compared)) {
            return memory.measure(problem, judged.program(), reference, cases);
        }
    }
}
