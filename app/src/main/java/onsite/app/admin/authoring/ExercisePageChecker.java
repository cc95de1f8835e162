package onsite.app.admin.authoring;

import java.util.List;
import java.util.Map;
import onsite.exercise.ExerciseId;

/// Checks that the pages of exercises load.
@FunctionalInterface
public interface ExercisePageChecker {

    /// Returns a one-sentence error for each page that fails to load.
    ///
    /// @throws InterruptedException if Onsite is shutting down
    Map<ExerciseId, String> mistakes(List<ExerciseId> exercises) throws InterruptedException;
}
