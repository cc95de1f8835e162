package onsite.app.lists;

import java.util.Optional;
import onsite.app.practice.Excerpt;
import onsite.app.practice.ExerciseSearch;
import onsite.app.practice.NextStep;
import onsite.app.practice.ProblemQuery.State;
import onsite.exercise.Exercise;

/// An exercise in a list, or a page among search results.
///
/// @param text its question, or where search found a word
/// @param kind such as `Threads`; empty where all items are of one kind
/// @param exercise empty for a page
/// @param standing the state in words, such as `Done once, due in 8 days`; empty if it's new
/// @param next the step that it is, if it's the next one
public record Item(
        String address,
        Excerpt name,
        Excerpt text,
        String kind,
        Optional<Exercise> exercise,
        State state,
        String standing,
        Optional<NextStep> next) {

    public boolean done() {
        return state == State.SOLVED;
    }

    /// The exercise, if its difficulty and minutes are worth showing: all cards have the same.
    public Optional<Exercise> measured() {
        return exercise.filter(each -> !each.isBrief());
    }

    public boolean brief() {
        return exercise.filter(Exercise::isBrief).isPresent();
    }

    /// As in the panel, if it's the next step: the plan knows that a review takes less time.
    public int minutes() {
        return next.map(NextStep::minutes)
                .orElseGet(() -> exercise.orElseThrow().minutes());
    }

    Item in(String group) {
        return new Item(address, name, text, group, exercise, state, standing, next);
    }

    Item found(ExerciseSearch.Match match, String in) {
        Excerpt where = match.where().isEmpty() ? text : match.where();
        return new Item(address, match.name(), where, in, exercise, state, standing, next);
    }
}
