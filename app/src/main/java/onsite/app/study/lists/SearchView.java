package onsite.app.study.lists;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import onsite.catalog.text.ErrorText;
import onsite.exercise.text.HumanFormat;

/// The view model of the search results.
///
/// @param typed the user's query
/// @param meant the corrected query; the same unless a word seemed mistyped
/// @param items best first
/// @param partial whether semantic search hasn't covered all exercises yet
public record SearchView(String typed, String meant, List<ExerciseListItem> items, boolean partial) {
    public String title() {
        if (typed.isEmpty()) {
            return "Search";
        }
        String count = items.isEmpty() ? "No results" : HumanFormat.count(items.size(), "result");
        return count + " for “" + ErrorText.shortened(meant) + "”";
    }

    /// The results by kind, starting with the kind of the best one.
    public Map<String, List<ExerciseListItem>> groups() {
        return items.stream()
                .collect(Collectors.groupingBy(ExerciseListItem::kind, LinkedHashMap::new, Collectors.toList()));
    }
}
