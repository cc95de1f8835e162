package onsite.concurrency;

import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import onsite.exercise.Grader;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Judgement.Timings;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.runner.ExecutionSlot;
import onsite.runner.ProgramRunner;
import onsite.runner.sandbox.HostFailure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Grades a threading kata by running the submitted class in every relevant thread interleaving.
///
/// Each interleaving counts as a test. The failure's test is the name of the bug, such as `Deadlock`. The evidence is
/// an [Interleaving], and the failure's actual answer is the same as text.
public record KataGrader(Kata kata, Supplier<ProgramRunner> programRunner) implements Grader {
    private static final Logger log = LoggerFactory.getLogger(KataGrader.class);

    @Override
    public Judgement grade(Submission submission, TestScope scope, JudgingListener progress)
            throws InterruptedException {
        Optional<Kata> translated = kata.in(submission.language());
        if (translated.isEmpty()) {
            String languages = kata.inEachLanguage().stream()
                    .map(each -> each.language().label())
                    .collect(Collectors.joining(" or "));
            return judgement(
                    submission,
                    Verdict.COMPILE_ERROR,
                    Failure.of("Write your class in " + languages, Optional.empty()),
                    Timings.NONE);
        }
        try (ExecutionSlot slot = programRunner.get().acquire(progress)) {
            slot.moveToUntimedPool();
            long start = System.nanoTime();
            KataResult result = KataJudge.judge(slot, translated.get(), files(translated.get(), submission), progress);
            return judgement(submission, result, Timings.since(start));
        } catch (IOException e) {
            return Judgement.error(submission, HostFailure.explain(e, submission), "");
        }
    }

    @Override
    public void prepare(Language language) {
        try (ExecutionSlot slot = programRunner.get().awaitIdleSlot()) {
            KataJudge.prepare(slot, language);
        } catch (IOException | InterruptedException e) {
            log.warn("katas in {} aren't prepared", language.label(), e);
        }
    }

    @Override
    public Optional<List<CompilerMessage>> compileErrors(Submission draft, String owner)
            throws IOException, InterruptedException {
        Optional<Kata> java = kata.in(draft.language()).filter(each -> each.language() == Language.JAVA);
        if (java.isEmpty()) {
            return Optional.empty();
        }
        try (ExecutionSlot slot = programRunner.get().awaitIdleSlot()) {
            return Optional.of(KataJudge.compileErrors(slot, java.get(), files(java.get(), draft)));
        }
    }

    /// The command line sends a single file, which may have another name.
    private static Map<String, String> files(Kata kata, Submission submission) {
        Map<String, String> files = submission.files();
        return files.size() == 1 ? Map.of(kata.file(), files.values().iterator().next()) : files;
    }

    private static Judgement judgement(Submission submission, KataResult result, Timings timings) {
        return switch (result) {
            case KataResult.Passed(int orders) ->
                Judgement.of(
                        submission,
                        Verdict.ACCEPTED,
                        orders,
                        orders,
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        timings,
                        "");
            case KataResult.Rejected(List<CompilerMessage> messages) ->
                Judgement.compileError(submission, messages, 0, timings, "");
            case KataResult.Undecided(String reason) ->
                judgement(submission, Verdict.JUDGE_ERROR, Failure.of(reason, Optional.empty()), timings);
            case KataResult.Failed failed -> {
                Interleaving order = Interleaving.of(failed);
                yield judgement(submission, Verdict.WRONG_ANSWER, failure(failed, order), timings)
                        .withEvidence(order);
            }
        };
    }

    private static Failure failure(KataResult.Failed failed, Interleaving order) {
        return new Failure(
                failed.name(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(TextNode.valueOf(order.text()).toString()),
                Optional.empty(),
                failed.message(),
                Optional.empty());
    }

    private static Judgement judgement(Submission submission, Verdict verdict, Failure failure, Timings timings) {
        return Judgement.withoutCases(submission, verdict, 0, failure, timings, "");
    }
}
