package onsite.app.lists;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import onsite.app.text.Words;
import onsite.catalog.text.Wording;

/// The view model of the search results.
///
/// @param typed the user's query
/// @param meant the corrected query; the same unless a word seemed mistyped
/// @param items best first
/// @param partial whether semantic search hasn't covered all exercises yet
public record SearchView(String typed, String meant, List<Item> items, boolean partial) {
    public String title() {
        if (typed.isEmpty()) {
            return "Search";
        }
        String count = items.isEmpty() ? "No results" : Words.count(items.size(), "result", "results");
        return count + " for “" + Wording.shortened(meant) + "”";
    }

    /// The results by kind, starting with the kind of the best one.
    public Map<String, List<Item>> groups() {
        return items.stream().collect(Collectors.groupingBy(Item::kind, LinkedHashMap::new, Collectors.toList()));
    }
}
