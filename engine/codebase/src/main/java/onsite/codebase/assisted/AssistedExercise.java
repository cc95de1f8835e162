package onsite.codebase.assisted;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;

/// The exercise of an AI-assisted round. Stages are numbered from 1.
///
/// @param readme the program's specification, in Markdown
/// @param program the files that candidates change
/// @param tests the visible tests of all stages, and their fixtures
public record AssistedExercise(
        Slug slug,
        About about,
        String readme,
        Map<String, String> program,
        Map<String, String> tests,
        Map<String, String> hidden,
        List<ProposedEdit> proposals) {
    public static final String KIND = "assisted";

    /// The contents of `exercise.yaml`.
    public record About(
            String name,
            Language language,
            Difficulty difficulty,
            int minutes,
            List<String> topics,
            List<Stage> stages,
            List<MethodExplanation> explanations,
            List<Question> questions) {}

    /// @param tests the file with the visible tests that it adds
    /// @param task Markdown
    public record Stage(String name, int minutes, String tests, String hidden, String task) {}

    /// A question about the program's behavior.
    ///
    /// @param code a snippet that computes the answer
    public record Question(String ask, Code code) {}

    /// A source snippet, with its indentation preserved.
    public record Code(String text) {
        public Code {
            text = text.isBlank() ? "" : text.endsWith("\n") ? text : text + "\n";
        }
    }

    public AssistedExercise {
        program = Map.copyOf(program);
        tests = Map.copyOf(tests);
        hidden = Map.copyOf(hidden);
        proposals = List.copyOf(proposals);
    }

    public ExerciseId id() {
        return new ExerciseId(KIND, slug);
    }

    public TestConventions dialect() {
        return TestConventions.of(about.language());
    }

    public int stages() {
        return about.stages().size();
    }

    public Stage stage(int number) {
        return about.stages().get(number - 1);
    }

    /// Returns the candidate's editable starter files: the program, and a file for their own tests.
    public SortedMap<String, String> starter() {
        var files = new TreeMap<>(program);
        files.put(dialect().ownTests(), dialect().ownTestsStarter());
        return files;
    }

    /// Returns the test support files, which belong to no stage.
    SortedMap<String, String> fixtures() {
        var files = new TreeMap<>(tests);
        about.stages().forEach(stage -> files.remove(stage.tests()));
        return files;
    }

    /// Returns the read-only files at a stage: the test runner, fixtures and visible tests.
    public SortedMap<String, String> given(int stage) {
        SortedMap<String, String> files = fixtures();
        files.put(dialect().runner(), dialect().runnerSource());
        for (Stage each : about.stages().subList(0, stage)) {
            files.put(each.tests(), tests.getOrDefault(each.tests(), ""));
        }
        return files;
    }

    /// Keeps only the files that the candidate may edit.
    public SortedMap<String, String> own(Map<String, String> files) {
        var own = new TreeMap<>(files);
        own.keySet()
                .removeIf(name -> !(name.endsWith("." + about.language().extension()) || program.containsKey(name))
                        || tests.containsKey(name)
                        || hidden.containsKey(name)
                        || name.equals(dialect().runner())
                        || name.equals(dialect().question()));
        return own;
    }

    /// The names of the visible tests that a stage adds.
    public List<String> visibleTests(int stage) {
        return TestConventions.tests(tests.getOrDefault(stage(stage).tests(), ""));
    }

    /// The names of the hidden tests that a stage adds.
    public List<String> hiddenTests(int stage) {
        return TestConventions.tests(hidden.getOrDefault(stage(stage).hidden(), ""));
    }

    public Optional<ProposedEdit> proposal(String id) {
        return proposals.stream().filter(each -> each.id().equals(id)).findFirst();
    }

    /// Returns the first correct proposal for each task, in order. Together, they form the reference solution.
    public List<ProposedEdit> reference() {
        return proposals.stream()
                .filter(each -> each.isRight() && !each.isTest())
                .filter(each -> proposals.stream()
                        .takeWhile(other -> !other.id().equals(each.id()))
                        .noneMatch(other -> other.isRight() && other.task().equals(each.task())))
                .toList();
    }

    /// Returns the reference solution of the proposal's stage, with this proposal substituted for its task.
    public SortedMap<String, String> solvedWith(ProposedEdit proposal) {
        SortedMap<String, String> files = solved(proposal.stage() - 1);
        for (ProposedEdit other : reference()) {
            if (other.stage() == proposal.stage()) {
                files = (other.task().equals(proposal.task()) ? proposal : other).applyTo(files);
            }
        }
        return proposal.isTest() ? proposal.applyTo(files) : files;
    }

    /// The reference solution after a stage; the starter for 0.
    public SortedMap<String, String> solved(int stage) {
        SortedMap<String, String> files = starter();
        for (ProposedEdit proposal : reference()) {
            files = proposal.stage() <= stage ? proposal.applyTo(files) : files;
        }
        return files;
    }
}
