package onsite.app.study.lessons;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.editor.Editorial;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.catalog.snapshot.LoadedContent;
import onsite.catalog.yaml.ErrorSink;
import onsite.catalog.yaml.YamlBinder;
import onsite.exercise.ExerciseId;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.judge.SubmissionRecorder;

/// A `watch` block: the debugger plays the Python code above it.
///
/// @param line in the lesson's file, 1-based
/// @param input as the lesson writes it
public record WatchedRun(int line, Slug problem, String source, String input) implements LessonBlock {
    private record Written(Slug exercise, String input) {}

    /// @param above the nearest code above the block
    /// @throws IllegalArgumentException with a sentence for the author
    static Optional<LessonBlock> read(
            String block, int line, List<Editorial.Solution> above, LoadedContent content, ErrorSink mistakes) {
        return new YamlBinder(mistakes).read(block, Written.class).map(written -> {
            String source = above.stream()
                    .filter(each -> each.language().equals(Language.PYTHON.id()))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("there's no Python code above this block"))
                    .source();
            var run = new WatchedRun(line, written.exercise, source, written.input);
            var _ = run.canonicalInput(content);
            return run;
        });
    }

    private Problem problem(LoadedContent content) {
        return content.catalog()
                .problem(ExerciseId.problem(problem))
                .orElseThrow(() -> new IllegalArgumentException("there's no coding problem " + problem));
    }

    private String canonicalInput(LoadedContent content) {
        return JudgeClaim.canonicalInput(problem(content), input);
    }

    /// Records the run, and says what would spoil it for the reader.
    Optional<String> mistake(LoadedContent content, SharedProgramRunner shared) throws InterruptedException {
        JsonNode recording;
        try {
            recording = new SubmissionRecorder(shared.runner())
                    .record(
                            problem(content),
                            Submission.of(problem, Language.PYTHON, source),
                            canonicalInput(content),
                            JudgingListener.NONE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (recording.path("cut").isTextual()) {
            return Optional.of(
                    "the recording ends early (" + recording.path("cut").asText() + "): use a smaller input");
        }
        return recording.has("answer") ? Optional.empty() : Optional.of("the code returns no answer for this input");
    }
}
