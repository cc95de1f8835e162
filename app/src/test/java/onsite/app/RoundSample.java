package onsite.app;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import onsite.app.platform.submissions.InitialEditorCode;
import onsite.catalog.Diagnostics;
import onsite.codebase.assisted.AssistedCatalog;
import onsite.codebase.squash.SquashCatalog;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.integration.IntegrationCatalog;
import onsite.objectdesign.ObjectDesignCatalog;

/// An exercise of one format, with the code that a candidate types.
///
/// @param file the name of its only file; empty if the texts join several
/// @param wrong fails the first stage; empty if the interviewer doesn't check the work
/// @param right passes each stage
/// @param challenge a part of the interviewer's question about `wrong`
public record RoundSample(
        String slug, Language language, String file, String wrong, List<String> right, String challenge) {
    public static RoundSample of(String format) throws IOException {
        return switch (format) {
            case "coding", "debugging" ->
                new RoundSample(
                        "two-sum",
                        Language.PYTHON,
                        "solution.py",
                        "class Solution:\n    def two_sum(self, nums, target):\n        return [0, 0]\n",
                        List.of(ApiClient.SOLUTION),
                        "Walk me through your code with");
            case "levels" -> levels();
            case "integration" -> integration();
            case "squash" -> squash();
            case "object-design" -> objectDesign();
            case "sql" ->
                new RoundSample(
                        "not-referred-by-ann",
                        Language.SQL,
                        Language.SQL.fileName(),
                        read("sql/not-referred-by-ann/submissions/wrong_answer/NotEqual.sql"),
                        List.of(read("sql/not-referred-by-ann/submissions/accepted/Solution.sql")),
                        "customers:");
            case "threads" ->
                new RoundSample(
                        "hit-counter",
                        Language.JAVA,
                        "HitCounter.java",
                        read("threads/hit-counter/broken/volatile-only.java"),
                        List.of(read("threads/hit-counter/correct/reference.java")),
                        "T1, line");
            case "lab" -> lab();
            case "reviews" -> new RoundSample("changes", Language.JAVA, "", "", List.of(), "");
            case "assisted" -> assisted();
            default -> throw new AssertionError("Add a sample for the format " + format);
        };
    }

    public Map<String, String> files(String text) {
        return file.isEmpty() ? InitialEditorCode.files(text) : Map.of(file, text);
    }

    /// The longer lines of the solution that the wrong code lacks.
    public List<String> secrets() {
        return right.stream()
                .flatMap(String::lines)
                .map(String::strip)
                .filter(line -> line.length() > 20 && !wrong.contains(line))
                .toList();
    }

    private static String read(String path) throws IOException {
        return Files.readString(TestContent.FEW.resolve(path));
    }

    private static RoundSample levels() throws IOException {
        String right = read("levels/stockroom/submissions/accepted/solution.py");
        return new RoundSample(
                "stockroom",
                Language.PYTHON,
                "solution.py",
                right.replace("< count:", "<= count:"),
                Collections.nCopies(4, right),
                "Walk me through your code with");
    }

    private static RoundSample integration() {
        var exercise = IntegrationCatalog.read(TestContent.FEW, new Slug("night-billing"), new Diagnostics())
                .orElseThrow();
        String wrong =
                InitialEditorCode.join(exercise.versions().getFirst().program().files());
        String right = InitialEditorCode.join(exercise.solution(Language.PYTHON).files());
        return new RoundSample(
                "night-billing",
                Language.PYTHON,
                "",
                wrong,
                Collections.nCopies(exercise.parts().size(), right),
                "GET /");
    }

    private static RoundSample squash() {
        var squash = SquashCatalog.read(TestContent.FEW, new Slug("bank-import"), new Diagnostics())
                .orElseThrow();
        String wrong = InitialEditorCode.join(squash.repairs().get(2).program().files());
        String right =
                InitialEditorCode.join(squash.repairs().getFirst().program().files());
        return new RoundSample("bank-import", Language.PYTHON, "", wrong, List.of(right), "each of the other filters");
    }

    private static RoundSample objectDesign() {
        var design = Objects.requireNonNull(
                ObjectDesignCatalog.read(TestContent.FEW).designs().get(new Slug("parking-lot")));
        String wrong = InitialEditorCode.join(
                design.stages().getFirst().wrong().getFirst().files());
        List<String> right = design.stages().stream()
                .map(stage -> InitialEditorCode.join(stage.reference()))
                .toList();
        return new RoundSample("parking-lot", Language.JAVA, "", wrong, right, "with your classes");
    }

    private static RoundSample assisted() {
        var exercise = AssistedCatalog.read(TestContent.FEW, new Slug("payouts"), new Diagnostics())
                .orElseThrow();
        return new RoundSample(
                "payouts",
                Language.JAVA,
                "",
                "",
                List.of(InitialEditorCode.join(exercise.solved(exercise.stages()))),
                "");
    }

    private static RoundSample lab() throws IOException {
        String first = read("labs/unique-ids/stage-1/solution/id_generator.py");
        String second = read("labs/unique-ids/stage-2/solution/id_generator.py");
        String wrong = first + "\n    def new_id(self, client):\n        self.world.reply(client, 'same')\n";
        return new RoundSample(
                "unique-ids",
                Language.PYTHON,
                "id_generator.py",
                wrong,
                List.of(first, second),
                "Walk me through this run.");
    }
}
