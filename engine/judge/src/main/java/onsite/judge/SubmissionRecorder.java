package onsite.judge;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.JudgingListener;
import onsite.exercise.Limits;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.runner.ProgramRunner;
import onsite.runner.language.Compilation;
import onsite.runner.language.LanguageRegistry;
import onsite.runner.language.LanguageSupport;
import onsite.runner.language.Program;
import onsite.runner.recording.RecordingBuilder;
import onsite.runner.run.FunctionSubmissionRunner;
import onsite.runner.run.RunLog;

/// Records a submission's run on one input, for the debugger. [onsite.runner.recording] describes the result.
///
/// @param cpu how much processor time a run may take
public record SubmissionRecorder(ProgramRunner programRunner, Duration cpu) {
    public SubmissionRecorder(ProgramRunner programRunner) {
        this(programRunner, Duration.ofSeconds(3));
    }

    /// Waits for a free slot.
    ///
    /// @param input valid, as canonical JSON
    /// @return the recording; or `error`, with its `line` if it has one, if the code doesn't compile or load
    /// @throws IllegalArgumentException if the language has no recorder
    public ObjectNode record(Problem problem, Submission submission, String input, JudgingListener owner)
            throws IOException, InterruptedException {
        if (!LanguageRegistry.of(submission.language()).hasRecorder()) {
            throw new IllegalArgumentException(submission.language().label() + " has no recorder");
        }
        LanguageSupport language = programRunner.support(submission.language());
        try (var _ = programRunner.acquire(owner)) {
            return switch (language.compileForRecording(
                    CompilationCache.calledOnce(problem, submission),
                    FormerName.taskFor(problem, submission).signature())) {
                case Compilation.Rejected(List<CompilerMessage> messages) -> {
                    CompilerMessage first = messages.stream()
                            .filter(CompilerMessage::error)
                            .findFirst()
                            .orElse(messages.getFirst());
                    yield error(first.message(), first.line());
                }
                case Compilation.Done(Program program) -> {
                    try (program) {
                        yield record(program, problem.limits().withWall(cpu.plusSeconds(2)), submission, input);
                    }
                }
            };
        }
    }

    private ObjectNode record(Program program, Limits limits, Submission submission, String input)
            throws IOException, InterruptedException {
        var recording = new RecordingBuilder(submission
                .files()
                .firstEntry()
                .getValue()
                .stripTrailing()
                .lines()
                .count());
        var runner = new FunctionSubmissionRunner(programRunner.sandbox().contains("cgroup"));
        RunLog log = runner.record(program, limits, cpu, input, recording::add);
        if (log.unloadable().isPresent() && log.outcomes().isEmpty()) {
            RunLog.Unloadable why = log.unloadable().get();
            return error(why.message(), why.line());
        }
        return recording.build(log, limits);
    }

    private static ObjectNode error(String message, int line) {
        return JsonNodeFactory.instance.objectNode().put("error", message).put("line", line > 0 ? line : null);
    }
}
