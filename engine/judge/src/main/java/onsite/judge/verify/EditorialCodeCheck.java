package onsite.judge.verify;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import onsite.catalog.ExampleSubmission;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;
import onsite.judge.EditorialCode;
import onsite.judge.Judge;
import onsite.judge.ReferenceSolutionRunner;
import onsite.judge.tests.BrokenPackageException;
import onsite.judge.tests.SmallTestRunner;
import onsite.judge.tests.TestCase;
import onsite.runner.language.Program;
import onsite.runner.run.RunLog;

/// Judges the editorial code that an ordinary verdict doesn't cover: the brute force in Python, the other
/// approaches, and derived JavaScript.
public record EditorialCodeCheck(Judge judge) {
    /// @return a sentence for each fault
    public List<String> faults(Problem problem) throws IOException, InterruptedException, BrokenPackageException {
        var faults = new ArrayList<String>();
        for (ExampleSubmission each : ExampleSubmission.list(problem.directory())) {
            if (ReferenceSolutionRunner.isBruteForce(each) && each.language() != Language.JAVA) {
                String file = each.file().getFileName().toString();
                onSmallTests(problem, file).ifPresent(fault -> faults.add(file + " " + fault));
            }
        }
        for (String file : EditorialCode.approaches(problem)) {
            onSmallTests(problem, file).ifPresent(fault -> faults.add(file + " " + fault));
        }
        for (String file : EditorialCode.derived(problem)) {
            derived(problem, file)
                    .ifPresent(fault -> faults.add(file + ", which is derived from the TypeScript, " + fault));
        }
        return faults;
    }

    private Optional<String> derived(Problem problem, String file) throws IOException, InterruptedException {
        Judgement judgement = judge.verdict(
                problem, Submission.of(problem.slug(), Language.JAVASCRIPT, EditorialCode.read(problem, file)));
        if (judgement.verdict() != Verdict.ACCEPTED) {
            return Optional.of("earned " + judgement.label()
                    + judgement.failure().map(PackageCheck::cause).orElse(""));
        }
        return judgement.followUp().map(followUp -> "got a follow-up: " + followUp.question());
    }

    /// The small tests are sized for Java's brute force. This one has to finish half of them, and get none wrong.
    private Optional<String> onSmallTests(Problem problem, String file)
            throws IOException, InterruptedException, BrokenPackageException {
        Language language = Language.ofFileName(file)
                .orElseThrow(() -> new BrokenPackageException(file + " is in no language that Onsite supports"));
        Submission code = Submission.of(problem.slug(), language, EditorialCode.read(problem, file));
        Judge.Components parts = judge.components();
        List<TestCase> tests = parts.tests().of(problem).stream()
                .filter(TestCase::isSmall)
                .sorted(Comparator.comparingInt(test -> test.input().length()))
                .toList();
        List<Optional<RunLog.Outcome>> outcomes;
        try (Program program = parts.solutions().compiled(problem, code, file)) {
            outcomes = new SmallTestRunner(parts.runner()).run(problem, program, tests);
        }
        int finished = 0;
        for (int i = 0; i < tests.size(); i++) {
            if (outcomes.get(i).isEmpty()) {
                continue;
            }
            finished++;
            TestCase test = tests.get(i);
            Optional<String> mismatch = switch (outcomes.get(i).get()) {
                case RunLog.Answered answer ->
                    parts.checker().mismatch(problem, test.input(), test.expected(), answer.json());
                case RunLog.Malformed malformed -> Optional.of(malformed.message());
                case RunLog.Threw threw -> Optional.of(threw.type() + ": " + threw.message());
            };
            if (mismatch.isPresent()) {
                return Optional.of("fails on " + HumanFormat.truncate(test.input(), 120) + ": " + mismatch.get());
            }
        }
        return 2 * finished >= tests.size()
                ? Optional.empty()
                : Optional.of("finishes only " + finished + " of the " + tests.size() + " small tests");
    }
}
