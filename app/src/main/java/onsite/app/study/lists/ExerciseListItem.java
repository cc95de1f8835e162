package onsite.app.study.lists;

import java.util.Optional;
import onsite.app.platform.problemlists.ExerciseSearch;
import onsite.app.platform.problemlists.ProblemQuery.State;
import onsite.app.platform.problemlists.SearchExcerpt;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.registry.RunnableSystemListing;
import onsite.exercise.ExerciseInfo;

/// An exercise in a list, or a page in search results.
///
/// @param text its teaser question, or the excerpt that matched the search
/// @param kind such as `Threads`; empty if all items are of one kind
/// @param exercise empty for a page
/// @param standing the status text, such as `Done once, due in 8 days`; empty if it's new
/// @param next present if it's the recommended next step
public record ExerciseListItem(
        String address,
        SearchExcerpt name,
        SearchExcerpt text,
        String kind,
        Optional<ExerciseInfo> exercise,
        State state,
        String standing,
        boolean starred,
        Optional<Recommendation> next) {

    public boolean done() {
        return state == State.SOLVED;
    }

    /// The exercise, if its difficulty and minutes are worth showing: they're the same for all cards.
    public Optional<ExerciseInfo> measured() {
        return exercise.filter(each -> !each.isBrief());
    }

    public boolean brief() {
        return exercise.filter(ExerciseInfo::isBrief).isPresent();
    }

    /// Whether it's a system to run. Its name alone, such as `News feed`, would look like a design question.
    public boolean runnable() {
        return exercise.filter(each -> each.id().is(RunnableSystemListing.KIND)).isPresent();
    }

    /// The expected time. For the next step, uses the plan's estimate, which is lower for a review.
    public int minutes() {
        return next.map(Recommendation::minutes)
                .orElseGet(() -> exercise.orElseThrow().minutes());
    }

    ExerciseListItem in(String group) {
        return new ExerciseListItem(address, name, text, group, exercise, state, standing, starred, next);
    }

    ExerciseListItem found(ExerciseSearch.Match match, String in) {
        SearchExcerpt where = match.where();
        return new ExerciseListItem(
                address, match.name(), where.isEmpty() ? text : where, in, exercise, state, standing, starred, next);
    }

    ExerciseListItem quoting(SearchExcerpt excerpt) {
        return new ExerciseListItem(address, name, excerpt, kind, exercise, state, standing, starred, next);
    }

    /// The name of the icon that shows its state in a row.
    public String icon() {
        if (exercise.isEmpty()) {
            return "file-text";
        }
        if (runnable() && standing.isEmpty()) {
            return "play";
        }
        if (done()) {
            return "circle-check";
        }
        return next.isPresent() || !standing.isEmpty() ? "circle-dot" : "circle";
    }
}
