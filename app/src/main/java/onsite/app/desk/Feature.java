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

/// The extension point through which an exercise type provides its exercises, pages, graders and checks.
public interface Feature {
    Shelf shelf(Content content, Journal journal);

    /// Collects the exercises of all features.
    static Exercises exercises(List<Feature> features, Content content, Journal journal) {
        return new Exercises(features.stream()
                .map(feature -> feature.shelf(content, journal))
                .toList());
    }

    /// The routes for its exercises: `/KIND/SLUG`, unless [Exercises#address] says otherwise.
    default Routes pages(House house) {
        return _ -> {};
    }

    /// The grader for an exercise's submissions. Empty if the exercise is of another type, or takes no code.
    ///
    /// @param shared only use it once there's a submission, because it may still be starting
    default Optional<Grader> grader(ExerciseId exercise, Content content, SharedWorkshop shared) {
        return Optional.empty();
    }

    /// Empty unless it has an exercise with this slug that can be started in a terminal.
    ///
    /// @param content the content folder rather than the loaded content, because a command reads as little as it can
    default Optional<InTerminal> inTerminal(Slug slug, Path content) {
        return Optional.empty();
    }

    /// The checks for `content check`. Coding problems have their own.
    default List<ExerciseCheck> checks(Content content, SharedWorkshop shared) {
        return List.of();
    }
}
