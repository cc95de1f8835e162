package onsite.app.practice;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import onsite.app.web.Tab;
import onsite.exercise.Category;
import onsite.exercise.Exercise;

/// Where a [Shelf] appears under Practice.
///
/// @param area the name of its tile and tab. Shelves with the same name share one list, and the
///   first of them decides everything but the chapters
/// @param place among the tiles, lowest first
/// @param address of the list
/// @param question on the tile; if empty, the tile asks that of the first exercise
/// @param chapter names the chapter of an exercise
/// @param chapters in learning order; those that aren't named here come last
/// @param order of the exercises in a chapter
/// @param links to pages that belong to the list
public record Listing(
        String area,
        int place,
        String address,
        String question,
        Function<Exercise, String> chapter,
        List<String> chapters,
        Comparator<Exercise> order,
        List<Tab> links) {
    public static final Listing CODING = of("Coding", 10, ProblemQuery.PATH, "How long until everyone has heard?");
    public static final Listing REVIEWS = of(
            "Reviews and AI",
            15,
            Exercises.list(Exercises.REVIEWS),
            "A colleague or an assistant wrote it. Is it right?");
    public static final Listing SYSTEMS =
            of("Systems", 50, "/systems", "What happens to your links when a server dies?");
    public static final Listing INCIDENTS = of("Incidents", 55, "/incidents", "Checkout is down. What do you do?");
    public static final Listing QUESTIONS =
            of("Questions", 70, "/questions", "“Tell me about a time you said no to a customer.”");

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

    /// After the systems, and before the questions.
    static final int USUAL_PLACE = 60;

    public Listing {
        chapters = List.copyOf(chapters);
        links = List.copyOf(links);
    }

    /// A list with a chapter for each group of exercises, the easiest first.
    public static Listing of(String area, int place, String address, String question) {
        return new Listing(
                area,
                place,
                address,
                question,
                Exercise::group,
                List.of(),
                Comparator.comparing(Exercise::difficulty),
                List.of());
    }

    public Listing inChapters(Function<Exercise, String> name, List<String> names) {
        return new Listing(area, place, address, question, name, names, order, links);
    }

    public Listing sorted(Comparator<Exercise> other) {
        return new Listing(area, place, address, question, chapter, chapters, other, links);
    }

    public Listing inChapter(String name) {
        return inChapters(_ -> name, List.of());
    }

    public Listing linking(Tab... pages) {
        return new Listing(area, place, address, question, chapter, chapters, order, List.of(pages));
    }
}
