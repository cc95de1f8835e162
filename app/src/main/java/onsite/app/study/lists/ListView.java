package onsite.app.study.lists;

import java.util.Locale;
import java.util.Optional;
import onsite.app.platform.html.Page;
import onsite.app.platform.problemlists.FilteredProblemList;
import onsite.app.platform.registry.PracticeArea;
import onsite.app.platform.registry.Recommendation;

/// The view model of one [PracticeArea]'s list.
///
/// @param fresh whether nothing in it is done yet
/// @param pictures whether it's short enough to show thumbnails
/// @param count such as `23 of 200 done`
/// @param problems the filters, which only the list of coding problems has
/// @param mistakes the number of authoring errors that keep problems out of the list
/// @param path which only the whole list of coding problems has
/// @param ordered the rows of a list that has its own order, or else only its missing problems
/// @param reading of the candidate's own list, if the page shows one
public record ListView(
        PracticeArea area,
        Optional<Recommendation> next,
        boolean fresh,
        boolean pictures,
        String count,
        Page<Chapter> chapters,
        Optional<FilteredProblemList> problems,
        int mistakes,
        Optional<LearningPathView> path,
        Optional<OrderedListView> ordered,
        Optional<ListReading> reading) {
    static final int PICTURES_MAX = 20;

    /// @param tally such as `8 of 40`
    /// @param unit of the tally, for screen readers
    /// @param rest the address of the whole list, if some items are left out
    public record Chapter(
            String id,
            String name,
            String tally,
            String unit,
            boolean open,
            Page<ExerciseListItem> page,
            Optional<String> rest) {}

    /// A heading as an HTML id.
    static String anchor(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    }

    public boolean filtered() {
        return problems.filter(list -> list.query().filtered()).isPresent();
    }

    public String title() {
        return problems.flatMap(FilteredProblemList::title).orElse(area.name());
    }

    public boolean isEmpty() {
        return chapters.items().isEmpty()
                && ordered.map(rows -> rows.sections().items().isEmpty()).orElse(true);
    }

    ListView with(OrderedListView rows, String otherCount, Optional<ListReading> own) {
        return new ListView(
                area, next, fresh, pictures, otherCount, chapters, problems, mistakes, path, Optional.of(rows), own);
    }
}
