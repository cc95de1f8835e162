package onsite.app.platform.registry;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;

/// A lesson or a worked design, before its blocks are parsed.
///
/// @param id such as `lesson:retries` or `worked:payments`
/// @param file relative to the content folder
/// @param markdown the whole file
/// @param practice the exercises that its last section links to
/// @param exercises those that it prepares for: its practice and its roadmap topic, except the ones that it solves
public record Lesson(
        ExerciseId id, String file, String markdown, List<ExerciseId> practice, Set<ExerciseId> exercises) {
    public static final String KIND = "lesson";
    public static final String WORKED = "worked";
    public static final int MINUTES = 10;

    private static final Pattern JUDGED = Pattern.compile("(?m)^exercise: ([a-z0-9]+(?:-[a-z0-9]+)*)$");
    private static final Pattern LINK = Pattern.compile("]\\((/[\\w/?=&#-]*)\\)");

    public Lesson {
        practice = List.copyOf(practice);
        exercises = Set.copyOf(exercises);
    }

    /// Without its blocks, and without the title.
    public ReferencePage prose() {
        return ReferencePage.of(id.slug().text(), markdown.replaceAll("(?ms)^```.*?^```", ""));
    }

    public String title() {
        return markdown.lines().findFirst().orElse("").replaceFirst("^\\W+", "");
    }

    /// The first sentence, without Markdown.
    public String about() {
        int code = markdown.indexOf("\n```");
        String opening = code < 0 ? markdown : markdown.substring(0, code);
        return ReferencePage.of(id.slug().text(), opening)
                .about()
                .replaceAll("\\[(.+?)]\\(/[^)]*\\)", "$1")
                .replaceAll("[*`]", "");
    }

    /// The pages of Onsite that it links to.
    public List<String> links() {
        return LINK.matcher(markdown)
                .results()
                .map(link -> link.group(1))
                .distinct()
                .toList();
    }

    /// The problems that it solves as examples.
    public List<ExerciseId> examples() {
        return examples(markdown);
    }

    static List<ExerciseId> examples(String markdown) {
        return JUDGED.matcher(markdown)
                .results()
                .map(solved -> ExerciseId.of(solved.group(1)))
                .toList();
    }

    public String address() {
        return ExerciseRegistry.address(id);
    }

    /// Whether this id names a lesson or a worked design.
    public static boolean isLesson(ExerciseId id) {
        return id.is(KIND) || id.is(WORKED);
    }

    /// Describes it for a list that also has exercises.
    public ExerciseInfo info() {
        String name = (id.is(KIND) ? "Lesson: " : "Worked design: ") + title();
        return new ExerciseInfo(
                id,
                name,
                List.of(),
                Difficulty.MEDIUM,
                "",
                List.of(),
                List.of(),
                Duration.ofMinutes(MINUTES),
                Optional.empty(),
                about());
    }
}
