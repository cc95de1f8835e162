package onsite.app.study.lessons;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.platform.editorial.Editorial;
import onsite.app.platform.practice.ExerciseRegistry;
import onsite.app.platform.practice.ExerciseStage;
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
/// @param expected by key; the first is what the reader predicts
public record JudgeClaim(
        int line,
        Optional<String> ask,
        Path folder,
        List<Submission> versions,
        TestScope scope,
        Optional<String> input,
        SequencedMap<String, String> expected)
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

    private record Written(
            String exercise, Optional<String> file, Optional<String> input, Optional<String> ask, YamlValue expect) {}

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
        String type = Optional.ofNullable(FOLDERS.get(id.kind()))
                .orElseThrow(() -> new IllegalArgumentException(
                        "a lesson can judge a problem, a lab, a kata, an object design or SQL"));
        UntrustedFolder folder = UntrustedFolder.open(content.root())
                .folder(type)
                .folder(id.slug().text());
        List<Submission> versions = new ArrayList<>();
        TestScope scope = new TestScope.All();
        if (written.file.isPresent()) {
            String file = written.file.get();
            versions.add(submission(id, folder, file));
            String story = file.replaceFirst("\\.py$", ".json");
            scope = !story.equals(file) && folder.has(story)
                    ? new TestScope.Custom(List.of(folder.read(story)))
                    : scope;
        } else if (above.isEmpty()) {
            throw new IllegalArgumentException("there's no code to judge: write some above this block, or name a file");
        } else {
            for (Editorial.Solution each : above) {
                Language language = Language.of(each.language()).orElseThrow();
                versions.add(new Submission(
                        id,
                        language,
                        new TreeMap<>(Map.of(language.fileName(), each.source() + "\n")),
                        Optional.empty()));
            }
        }
        Optional<Problem> problem = content.catalog().problem(id);
        List<String> keys = problem.isEmpty()
                ? List.of("verdict", "says")
                : written.input.isEmpty()
                        ? List.of("verdict", "says", "time", "smallest")
                        : List.of("verdict", "says", "time", "smallest", "returns");
        var expected = new LinkedHashMap<String, String>();
        written.expect
                .entries(keys)
                .orElse(Map.of())
                .forEach((key, value) -> value.text().ifPresent(text -> expected.put(key, text)));
        Optional<String> input = written.input.flatMap(text -> problem.map(it -> InputNotation.parseInputs(
                        it.signature(), it.examples().getFirst().input(), text)
                .getFirst()));
        return new JudgeClaim(line, written.ask, folder.path(), versions, scope, input, expected);
    }

    /// Reads a file or a folder of an exercise. A broken lab comes with the solution that it extends.
    private static Submission submission(ExerciseId id, UntrustedFolder folder, String file)
            throws UnreadableFileException {
        SortedMap<String, String> files = folder.isFolder(file)
                ? folder.readAll(file)
                : new TreeMap<>(Map.of(file.replaceFirst(".*/", ""), folder.read(file)));
        Language language = files.keySet().stream()
                .flatMap(name -> Language.ofFileName(name).stream())
                .findFirst()
                .or(() -> Optional.of(Language.SQL).filter(_ -> id.is(ExerciseRegistry.SQL)))
                .orElseThrow(() -> new IllegalArgumentException(file + " is in no language that Onsite supports"));
        Matcher stage = STAGE.matcher(file);
        if (!stage.find()) {
            return new Submission(id, language, files, Optional.empty());
        }
        if (id.is(ExerciseRegistry.LAB) && language == Language.PYTHON) {
            String code = files.firstEntry().getValue();
            files.clear();
            folder.readAll(stage.group() + "/solution").forEach((name, solution) -> {
                if (name.endsWith(".py")) {
                    files.putAll(Map.of(name, code, "solution.py", solution));
                }
            });
        }
        int stages =
                (int) folder.names().stream().filter(STAGE.asMatchPredicate()).count();
        return new Submission(
                new ExerciseStage(id, Integer.parseInt(stage.group(1))).idAmong(stages),
                language,
                files,
                Optional.empty());
    }
}
