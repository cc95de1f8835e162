package onsite.app.study.erase;

import java.util.Optional;
import java.util.function.Function;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.registry.LessonCatalog;
import onsite.app.platform.store.erasure.Erasable;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;

/// Describes things for the lists of [TrashPages] and [ErasePages]. It gives names only, because a mock round may be
/// hiding a note.
public final class ErasableNames {
    /// @param detail its type and date
    public record Item(Erasable thing, String name, String detail) {
        public EraseWarning warning() {
            return new EraseWarning(thing.type(), name);
        }
    }

    private final AppContext app;
    private final Function<ExerciseId, Optional<ExerciseInfo>> exercises;

    ErasableNames(AppContext app, UserContext user) {
        this.app = app;
        this.exercises = LessonCatalog.of(app.content()).finder(user.exercises());
    }

    Item item(Erasable thing) {
        String name = switch (thing.type()) {
            case CODE, NOTE, CONVERSATION ->
                exerciseId(thing.id())
                        .flatMap(exercises)
                        .map(ExerciseInfo::name)
                        .orElse(thing.id());
            case DRAFT ->
                thing.id()
                        .replaceFirst("^form/", "")
                        .replaceAll("[0-9a-z]{26}|[0-9a-f]{16}|[./:]", " ")
                        .strip();
            default -> thing.name().isEmpty() ? noun(thing.type()) : thing.name();
        };
        return new Item(
                thing,
                name,
                noun(thing.type()) + " · " + app.formatted(thing.at()).words());
    }

    /// An edited export can give an entry any id.
    private static Optional<ExerciseId> exerciseId(String text) {
        try {
            return Optional.of(ExerciseId.of(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    static String noun(Erasable.Type type) {
        return switch (type) {
            case ROUND -> "Round";
            case CODE -> "Code";
            case CONVERSATION -> "Tutor conversation";
            case NOTE -> "Note";
            case COMMENT -> "Comment";
            case LIST -> "List";
            case QUESTION -> "Pasted question";
            case PROBLEM -> "Pasted coding question";
            case DESIGN -> "Pasted design question";
            case EXERCISE -> "Exercise from another site";
            case DECK -> "Deck";
            case CARD -> "Card";
            case STORY -> "Story";
            case WIN -> "Win";
            case APPLICATION -> "Application";
            case OFFER -> "Offer";
            case PAY -> "Salary data point";
            case NEGOTIATION -> "Practice call";
            case PREFERENCES -> "Offer preferences";
            case SIGNATURE -> "Email signature";
            case PLAN -> "Study plan";
            case DRAFT -> "Draft";
            case IMPORT -> "Undone import";
        };
    }
}
