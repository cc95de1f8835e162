package onsite.app.platform.registry;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import onsite.app.platform.html.Tab;
import onsite.exercise.Category;
import onsite.exercise.ExerciseInfo;

/// Places an [ExercisesOfType] under Practice.
///
/// @param area the name of its tile and tab. Types with the same name share one list, and the first of them decides
///     everything but the chapters
/// @param place the tile's sort key, lowest first
/// @param address the list's URL
/// @param summary the tile's description
/// @param chapter maps an exercise to its chapter's name
/// @param chapters in learning order; unlisted ones come last
/// @param order of the exercises in a chapter
/// @param links to related pages
/// @param aliases other names under which search finds the list
public record PracticeMenuPlacement(
        String area,
        int place,
        String address,
        String summary,
        Function<ExerciseInfo, String> chapter,
        List<String> chapters,
        Comparator<ExerciseInfo> order,
        List<Tab> links,
        List<String> aliases) {
    public static final PracticeMenuPlacement CODING = of(
            "Coding",
            10,
            ExerciseRegistry.PROBLEMS_PATH,
            "Solve algorithm problems in Java, Python, Go, C++, JavaScript or TypeScript.");
    public static final PracticeMenuPlacement PRACTICAL = of(
                    "Practical coding",
                    12,
                    ExerciseRegistry.list(ExerciseRegistry.LEVELS),
                    "Grow a program in stages, call an unreliable API, or find a bug in a codebase.")
            .alsoCalled("CodeSignal", "Industry Coding Assessment", "Online assessment");
    public static final PracticeMenuPlacement REVIEWS = of(
            "Reviews and AI",
            15,
            ExerciseRegistry.list(ExerciseRegistry.REVIEWS),
            "Review code from a colleague or an AI assistant.");
    public static final PracticeMenuPlacement SYSTEMS = of(
                    "System design", 50, "/systems", "Design a system, then watch it handle load and failures.")
            .alsoCalled("Systems");
    public static final PracticeMenuPlacement INCIDENTS =
            of("Incidents", 55, "/incidents", "Fix a live outage, or find a server's limit under load.");
    public static final PracticeMenuPlacement QUESTIONS =
            of("Questions", 70, "/questions", "Rehearse behavioral and technical questions out loud.");

    /// The chapters of coding problems, in learning order.
    public static final List<Category> CATEGORIES = List.of(
            Category.ARRAYS_AND_STRINGS,
            Category.HASH_TABLES,
            Category.LINKED_LISTS,
            Category.STACKS_AND_QUEUES,
            Category.SORTING_AND_SEARCHING,
            Category.RECURSION_AND_BACKTRACKING,
            Category.TREES_AND_GRAPHS,
            Category.DYNAMIC_PROGRAMMING);

    public PracticeMenuPlacement {
        chapters = List.copyOf(chapters);
        links = List.copyOf(links);
        aliases = List.copyOf(aliases);
    }

    /// A list with a chapter for each group of exercises, the easiest first.
    public static PracticeMenuPlacement of(String area, int place, String address, String summary) {
        return new PracticeMenuPlacement(
                area,
                place,
                address,
                summary,
                ExerciseInfo::group,
                List.of(),
                Comparator.comparing(ExerciseInfo::difficulty),
                List.of(),
                List.of());
    }

    public PracticeMenuPlacement inChapters(Function<ExerciseInfo, String> name, List<String> names) {
        return new PracticeMenuPlacement(area, place, address, summary, name, names, order, links, aliases);
    }

    public PracticeMenuPlacement sorted(Comparator<ExerciseInfo> other) {
        return new PracticeMenuPlacement(area, place, address, summary, chapter, chapters, other, links, aliases);
    }

    public PracticeMenuPlacement inChapter(String name) {
        return inChapters(_ -> name, List.of());
    }

    public PracticeMenuPlacement linking(Tab... pages) {
        return new PracticeMenuPlacement(
                area, place, address, summary, chapter, chapters, order, List.of(pages), aliases);
    }

    public PracticeMenuPlacement alsoCalled(String... names) {
        return new PracticeMenuPlacement(
                area, place, address, summary, chapter, chapters, order, links, List.of(names));
    }
}
