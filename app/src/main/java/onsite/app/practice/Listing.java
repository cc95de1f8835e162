package onsite.app.practice;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import onsite.app.web.Tab;
import onsite.exercise.Category;
import onsite.exercise.Exercise;

/// Places a [Shelf] under Practice.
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
public record Listing(
        String area,
        int place,
        String address,
 String summary,
 Function<Exercise, String> chapter,
        List<String> chapters,
        Comparator<Exercise> order,
        List<Tab> links) {
    public static final Listing CODING = of("Coding", 10, ProblemQuery.PATH, "Solve algorithm problems in Java, Python or Go.");
    public static final Listing REVIEWS = of(
            "Reviews and AI",
            15,
            Exercises.list(Exercises.REVIEWS),
            "Review code from a colleague or an AI assistant.");
    public static final Listing SYSTEMS =
            of("System design", 50, "/systems", "Design a system, then watch it handle load and failures.");
    public static final Listing INCIDENTS = of("Incidents", 55, "/incidents", "Fix a live outage, or find the bug in someone's program.");
    public static final Listing QUESTIONS =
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


    public Listing {
        chapters = List.copyOf(chapters);
        links = List.copyOf(links);
    }

    /// A list with a chapter for each group of exercises, the easiest first.
    public static Listing of(String area, int place, String address, String summary) {
        return new Listing(
                area,
                place,
                address,
                summary,
                Exercise::group,
                List.of(),
                Comparator.comparing(Exercise::difficulty),
                List.of());
    }

    public Listing inChapters(Function<Exercise, String> name, List<String> names) {
        return new Listing(area, place, address, summary, name, names, order, links);
    }

    public Listing sorted(Comparator<Exercise> other) {
        return new Listing(area, place, address, summary, chapter, chapters, other, links);
    }

    public Listing inChapter(String name) {
        return inChapters(_ -> name, List.of());
    }

    public Listing linking(Tab... pages) {
        return new Listing(area, place, address, summary, chapter, chapters, order, List.of(pages));
    }
}
