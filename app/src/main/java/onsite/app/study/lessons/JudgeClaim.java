package onsite.app.study.lessons;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.platform.editor.Editorial;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExerciseStage;
import onsite.catalog.InputNotation;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.file.UntrustedFolder;
import onsite.catalog.snapshot.LoadedContent;
import onsite.catalog.yaml.ErrorSink;
import onsite.catalog.yaml.YamlBinder;
import onsite.catalog.yaml.YamlValue;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;

/// A `judge` block: code for an exercise, and what the lesson says about its verdict. [JudgeRun] runs it.
///
/// @param folder the exercise's
/// @param versions the same code in each language
/// @param scope all tests, or the recorded story of a broken lab
/// @param input a problem's input in canonical JSON, which the code also runs on
/// @param names the parameters as the lesson's input names them, which may differ from the problem's
/// @param expected by key; the first is what the reader predicts
/// @param answers right predictions, for a question that isn't about the returned value or the time
public record JudgeClaim(
        int line,
        Optional<String> ask,
        Path folder,
        List<Submission> versions,
        TestScope scope,
        Optional<String> input,
        List<String> names,
        SequencedMap<String, String> expected,
        List<String> answers)
        implements LessonBlock.Claim {
    private static final Map<String, String> FOLDERS = Map.of(
            ExerciseId.PROBLEM,
            "problems",
            ExerciseRegistry.LAB,
            "labs",
            ExerciseRegistry.KATA,
            "threads",
            ExerciseRegistry.OBJECT,
            "objects",
            ExerciseRegistry.SQL,
            "sql");
    private static final Pattern STAGE = Pattern.compile("stage-(\\d)");
    private static final Pattern NAME = Pattern.compile("(\\w+) = ");

    private record Written(
            String exercise,
            Optional<String> file,
            Optional<String> input,
            Optional<String> ask,
            Optional<List<String>> answers,
            YamlValue expect) {}

    /// @param above the nearest code above the block
    /// @throws IllegalArgumentException with a sentence for the author
    static Optional<LessonBlock> read(
            String block, int line, List<Editorial.Solution> above, LoadedContent content, ErrorSink mistakes) {
        return new YamlBinder(mistakes).read(block, Written.class).map(written -> {
            try {
                return of(written, line, above, content);
            } catch (UnreadableFileException e) {
                throw new IllegalArgumentException(written.file.orElse(written.exercise) + ": " + e.getMessage(), e);
            }
        });
    }

    private static JudgeClaim of(Written written, int line, List<Editorial.Solution> above, LoadedContent content)
            throws UnreadableFileException {
        ExerciseId id = ExerciseId.of(written.exercise);
        UntrustedFolder folder = folder(id, content);
        List<Submission> versions =
                written.file.isPresent() ? List.of(submission(id, folder, written.file.get())) : submissions(id, above);
        TestScope scope = scope(folder, written.file.orElse(""));
        Optional<Problem> problem = content.catalog().problem(id);
        SequencedMap<String, String> expected = expected(written, problem.isPresent());
        Optional<String> input = written.input.flatMap(text -> problem.map(it -> canonicalInput(it, text)));
        List<String> names = NAME.matcher(written.input.orElse(""))
                .results()
                .map(name -> name.group(1))
                .toList();
        return new JudgeClaim(
                line,
                written.ask,
                folder.path(),
                versions,
                scope,
                input,
                names,
                expected,
                written.answers.orElse(List.of()));
    }

    private static UntrustedFolder folder(ExerciseId id, LoadedContent content) throws UnreadableFileException {
        String type = FOLDERS.get(id.kind());
        if (type == null) {
            throw new IllegalArgumentException("a lesson can judge a problem, a lab, a kata, an object design or SQL");
        }
        return UntrustedFolder.open(content.root())
                .folder(type)
                .folder(id.slug().text());
    }

    /// A broken lab has the story that breaks it in a JSON file of the same name.
    private static TestScope scope(UntrustedFolder folder, String file) throws UnreadableFileException {
        String story = file.replaceFirst("\\.py$", ".json");
        if (file.endsWith(".py") && folder.has(story)) {
            return new TestScope.Custom(List.of(folder.read(story)));
        }
        return new TestScope.All();
    }

    private static SequencedMap<String, String> expected(Written written, boolean isProblem) {
        List<String> keys = new ArrayList<>(List.of("verdict", "says"));
        if (isProblem) {
            keys.addAll(List.of("time", "smallest"));
        }
        if (isProblem && written.input.isPresent()) {
            keys.add("returns");
        }
        var expected = new LinkedHashMap<String, String>();
        Map<String, YamlValue> entries = written.expect.entries(keys).orElse(Map.of());
        entries.forEach((key, value) -> value.text().ifPresent(text -> expected.put(key, text)));
        return expected;
    }

    static String canonicalInput(Problem problem, String text) {
        String example = problem.examples().getFirst().input();
        return InputNotation.parseInputs(problem.signature(), example, text).getFirst();
    }

    private static List<Submission> submissions(ExerciseId id, List<Editorial.Solution> above) {
        if (above.isEmpty()) {
            throw new IllegalArgumentException("there's no code to judge: write some above this block, or name a file");
        }
        List<Submission> versions = new ArrayList<>();
        for (Editorial.Solution each : above) {
            Language language = Language.of(each.language()).orElseThrow();
            var files = new TreeMap<>(Map.of(language.fileName(), each.source() + "\n"));
            versions.add(new Submission(id, language, files, Optional.empty()));
        }
        return versions;
    }

    /// Reads a file or a folder of an exercise.
    private static Submission submission(ExerciseId id, UntrustedFolder folder, String file)
            throws UnreadableFileException {
        SortedMap<String, String> files = folder.isFolder(file)
                ? folder.readAll(file)
                : new TreeMap<>(Map.of(file.replaceFirst(".*/", ""), folder.read(file)));
        Language language = language(id, files.keySet(), file);
        Matcher stage = STAGE.matcher(file);
        if (!stage.find()) {
            return new Submission(id, language, files, Optional.empty());
        }
        if (id.is(ExerciseRegistry.LAB) && language == Language.PYTHON) {
            files = withSolution(files.firstEntry().getValue(), folder.readAll(stage.group() + "/solution"));
        }
        int stages =
                (int) folder.names().stream().filter(STAGE.asMatchPredicate()).count();
        ExerciseId stageId = new ExerciseStage(id, Integer.parseInt(stage.group(1))).idAmong(stages);
        return new Submission(stageId, language, files, Optional.empty());
    }

    private static Language language(ExerciseId id, Set<String> names, String file) {
        Optional<Language> byName = names.stream()
                .flatMap(name -> Language.ofFileName(name).stream())
                .findFirst();
        if (byName.isEmpty() && id.is(ExerciseRegistry.SQL)) {
            return Language.SQL;
        }
        return byName.orElseThrow(() -> new IllegalArgumentException(file + " is in no language that Onsite supports"));
    }

    /// A broken lab takes the name of the solution's file, and extends the solution, which it imports as `solution`.
    private static SortedMap<String, String> withSolution(String broken, Map<String, String> solutionFiles) {
        var files = new TreeMap<String, String>();
        solutionFiles.forEach((name, solution) -> {
            if (name.endsWith(".py")) {
                files.put(name, broken);
                files.put("solution.py", solution);
            }
        });
        return files;
    }
}
