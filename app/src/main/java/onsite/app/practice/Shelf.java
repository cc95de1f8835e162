package onsite.app.practice;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import onsite.app.web.Refusal;
import onsite.catalog.text.Wording;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;

/// All exercises of one kind.
///
/// @param kind the first half of their ids
/// @param name such as `Cards`
/// @param showsSubmissions whether the kind has pages of its own for submissions, at
///   `/KIND/SLUG/submissions/ID`
/// @param exercises asked each time, because people add exercises of their own
/// @param listing where they appear under Practice
/// @param languages in which people can do an exercise
public record Shelf(
        String kind,
        String name,
        boolean showsSubmissions,
        Supplier<List<Exercise>> exercises,
        Listing listing,
        Function<Exercise, List<Language>> languages) {

    /// With exercises that people can do in every language.
    public Shelf(
            String kind, String name, boolean showsSubmissions, Supplier<List<Exercise>> exercises, Listing listing) {
        this(kind, name, showsSubmissions, exercises, listing, _ -> List.of(Language.values()));
    }

    /// With a tile of its own, and a list at `/practice/KIND`.
    public Shelf(String kind, String name, boolean showsSubmissions, Supplier<List<Exercise>> exercises) {
        this(kind, name, showsSubmissions, exercises, Listing.of(name, Listing.USUAL_PLACE, Exercises.list(kind), ""));
    }

    public Shelf(String kind, String name, Supplier<List<Exercise>> exercises) {
        this(kind, name, false, exercises);
    }

    public Shelf listed(Listing other) {
        return new Shelf(kind, name, showsSubmissions, exercises, other, languages);
    }

    /// Only the exercises that people can do in one of these languages, and those that are `kept`.
    Shelf in(Collection<Language> known, Predicate<ExerciseId> kept) {
        List<Exercise> left = exercises.get().stream()
                .filter(each -> !Collections.disjoint(known, languages.apply(each)) || kept.test(each.id()))
                .toList();
        return new Shelf(kind, name, showsSubmissions, () -> left, listing, languages);
    }

    /// The exercise with this slug.
    ///
    /// @throws Refusal if there is none, with the one that was probably meant
    public Exercise named(String slug) {
        Map<String, Slug> names = new HashMap<>();
        for (Exercise exercise : exercises.get()) {
            if (exercise.id().slug().text().equals(slug)) {
                return exercise;
            }
            names.put(exercise.id().slug().text(), exercise.id().slug());
            names.put(exercise.name(), exercise.id().slug());
            exercise.aliases()
                    .forEach(alias -> names.putIfAbsent(alias, exercise.id().slug()));
        }
        String noun = kind.equals(ExerciseId.OWN) ? "exercise" : kind;
        throw new Refusal(
                404,
                "No such " + noun,
                "There's no "
                        + noun
                        + " called "
                        + Wording.quoted(slug)
                        + Wording.nearest(slug, names.keySet())
                                .map(near -> "; did you mean " + names.get(near) + "?")
                                .orElse("."));
    }
}
