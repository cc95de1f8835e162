package onsite.app.study.historyimport;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import onsite.app.platform.problemlists.ListedProblem;
import onsite.app.platform.problemlists.MissingProblem;
import onsite.app.platform.registry.PersonalList;
import onsite.exercise.Problem;
import onsite.exercise.Slug;

/// The outcome of every line of a list, in the order of the text. Each problem appears once.
public record ListPlacement(List<Found> found, List<Unplaced> unplaced, FrequencyOrder order) {
    /// @param number counts from 1
    /// @param nearest the best first; may be empty
    public record Unplaced(int number, String text, List<Problem> nearest) {}

    /// @param number of the first line that names the problem
    /// @param frequency from the table's column of that name
    public record Found(int number, String text, ListedProblem problem, OptionalDouble frequency) {}

    public static final ListPlacement EMPTY = new ListPlacement(List.of(), List.of(), FrequencyOrder.SORTED);

    /// @param byFrequency the candidate's choice of order, if they made one
    public PersonalList toList(String name, String text, Optional<Boolean> byFrequency) {
        List<Found> rows = new ArrayList<>(found);
        if (sortsByFrequency(byFrequency)) {
            rows.sort(Comparator.comparingDouble(row -> -row.frequency().orElse(-1)));
        }
        List<String> slugs = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        List<PersonalList.Detail> details = new ArrayList<>();
        for (Found row : rows) {
            switch (row.problem()) {
                case ListedProblem.Ours(Slug slug) -> slugs.add(slug.text());
                case MissingProblem problem -> {
                    details.add(new PersonalList.Detail(
                            slugs.size() + missing.size(), problem.link(), problem.difficulty()));
                    missing.add(problem.name());
                }
            }
        }
        return new PersonalList(name, text, slugs, missing, details, byFrequency);
    }

    /// A file keeps its order, unless that's just by number, or the candidate chose otherwise.
    public boolean sortsByFrequency(Optional<Boolean> chosen) {
        return order != FrequencyOrder.SORTED && chosen.orElse(order == FrequencyOrder.BY_NUMBER);
    }
}
