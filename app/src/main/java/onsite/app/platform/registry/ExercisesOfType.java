package onsite.app.platform.registry;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import onsite.app.platform.text.Refusals;
import onsite.catalog.text.ErrorText;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Language;
import onsite.exercise.Slug;

/// All exercises of one type, with its display names and listing.
///
/// @param kind the prefix of their ids
/// @param name such as `Bug squashes`
/// @param label shown beside an exercise in the plan, such as `Bug squash`; empty to show its discipline
/// @param showsSubmissions whether the type has its own submission pages, at `/KIND/SLUG/submissions/ID`
/// @param exercises called on every use, because users add their own exercises
/// @param listing where they appear under Practice
/// @param companions maps an exercise to one of another type that is listed right after it
public record ExercisesOfType(
        String kind,
        String name,
        String label,
        boolean showsSubmissions,
        Supplier<List<ExerciseInfo>> exercises,
        PracticeMenuPlacement listing,
        Supplier<Map<ExerciseId, ExerciseId>> companions) {

    public ExercisesOfType(
            String kind, String name, Supplier<List<ExerciseInfo>> exercises, PracticeMenuPlacement listing) {
        this(kind, name, "", false, exercises, listing, Map::of);
    }

    /// Only the exercises that are available in one of these languages, and those that are `kept`.
    ExercisesOfType in(Collection<Language> known, Predicate<ExerciseId> kept) {
        return filter(each -> each.suits(known) || kept.test(each.id()));
    }

    ExercisesOfType filter(Predicate<ExerciseInfo> keeps) {
        List<ExerciseInfo> left = exercises.get().stream().filter(keeps).toList();
        return new ExercisesOfType(kind, name, label, showsSubmissions, () -> left, listing, companions);
    }

    /// The exercise with this slug.
    ///
    /// @throws RefusalException if there is none; the message suggests the closest slug
    public ExerciseInfo named(String slug) {
        Map<String, Slug> names = new HashMap<>();
        for (ExerciseInfo exercise : exercises.get()) {
            if (exercise.id().slug().text().equals(slug)) {
                return exercise;
            }
            names.put(exercise.id().slug().text(), exercise.id().slug());
            names.put(exercise.name(), exercise.id().slug());
            exercise.aliases()
                    .forEach(alias -> names.putIfAbsent(alias, exercise.id().slug()));
        }
        String noun = kind.equals(ExerciseId.OWN) ? "exercise" : kind;
        throw Refusals.notFound(
                "No such " + noun,
                "There's no "
                        + noun
                        + " called "
                        + ErrorText.quoted(slug)
                        + ErrorText.nearest(slug, names.keySet())
                                .map(near -> "; did you mean " + names.get(near) + "?")
                                .orElse("."));
    }
}
