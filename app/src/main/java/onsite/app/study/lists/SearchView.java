package onsite.app.study.lists;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import onsite.app.platform.html.Page;
import onsite.app.platform.web.Paging;
import onsite.catalog.text.ErrorText;
import onsite.exercise.text.HumanFormat;

/// The view model of the search results.
///
/// @param typed the user's query
/// @param meant the corrected query; the same unless a word seemed mistyped
/// @param groups starting with that of the best result
/// @param partial whether semantic search hasn't covered all exercises yet
public record SearchView(String typed, String meant, List<Group> groups, boolean partial) {
    /// The results under one heading.
    public record Group(String id, String name, boolean open, Page<ExerciseListItem> page) {}

    /// Collects the groups, each with its own pages.
    static final class Groups {
        private final List<Group> groups = new ArrayList<>();
        private final Paging paging;
        private final String address;

        Groups(Paging paging, String address) {
            this.paging = paging;
            this.address = address;
        }

        /// @param item called only for the results on the requested page
        <T> void add(String name, List<T> results, Function<T, ExerciseListItem> item) {
            if (results.isEmpty()) {
                return;
            }
            String id = "in-" + ListView.anchor(name);
            Page<ExerciseListItem> page =
                    paging.named("page-" + id).page(results, address + "#" + id).map(item);
            boolean open = groups.isEmpty()
                    || page.requested()
                    || !page.items().getFirst().brief();
            groups.add(new Group(id, name, open, page));
        }

        List<Group> toList() {
            return List.copyOf(groups);
        }
    }

    public String title() {
        if (typed.isEmpty()) {
            return "Search";
        }
        int results = groups.stream().mapToInt(group -> group.page().total()).sum();
        String count = results == 0 ? "No results" : HumanFormat.count(results, "result");
        return count + " for “" + ErrorText.shortened(meant) + "”";
    }
}
