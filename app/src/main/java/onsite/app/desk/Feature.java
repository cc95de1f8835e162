package onsite.app.desk;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import onsite.app.practice.ExerciseCheck;
import onsite.app.practice.Exercises;
import onsite.app.practice.Shelf;
import onsite.app.store.Journal;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.web.Routes;
import onsite.catalog.snapshot.Content;
import onsite.exercise.ExerciseId;
import onsite.exercise.Grader;
import onsite.exercise.Slug;

/// A kind of exercise, as the rest of Onsite needs to know it.
public interface Feature {
    Shelf shelf(Content content, Journal journal);

    /// Everything that people can practice.
    static Exercises exercises(List<Feature> features, Content content, Journal journal) {
        return new Exercises(features.stream()
                .map(feature -> feature.shelf(content, journal))
                .toList());
    }

    /// Where people practice its exercises: `/KIND/SLUG`, unless [Exercises#address] says
    /// otherwise. The pages of problems also need the judge, so `Pages` adds them.
    default Routes pages(House house) {
        return _ -> {};
    }

    /// Judges the code that people submit for an exercise. Empty if it's an exercise of another
    /// kind, or if people don't submit code for it.
    ///
    /// @param shared asked only when there is a submission, because it may still be opening
    default Optional<Grader> grader(ExerciseId exercise, Content content, SharedWorkshop shared) {
        return Optional.empty();
    }

    /// Empty unless it has an exercise with this slug that people can start in a terminal.
    ///
    /// @param content the folder, because a command reads as little of it as it can
    default Optional<InTerminal> inTerminal(Slug slug, Path content) {
        return Optional.empty();
    }

    /// Checks what authors wrote, for `content check`. Problems have checks of their own.
    default List<ExerciseCheck> checks(Content content, SharedWorkshop shared) {
        return List.of();
    }
}
