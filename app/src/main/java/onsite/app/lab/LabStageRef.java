package onsite.app.lab;

import java.util.List;
import java.util.Optional;
import onsite.app.practice.ExerciseRegistry;
import onsite.exercise.ExerciseId;
import onsite.labs.Lab;
import onsite.labs.Stage;

/// One stage of a lab.
///
/// @param number 1-based
record LabStageRef(Lab lab, int number) {

    /// Finds the stage that a submission's exercise id refers to.
    static Optional<LabStageRef> of(ExerciseId id, List<Lab> labs) {
        return labs.stream()
                .flatMap(lab -> lab.stages().stream().map(stage -> new LabStageRef(lab, stage.number())))
                .filter(task -> task.id().equals(id))
                .findFirst();
    }

    static ExerciseId exercise(Lab lab) {
        return new ExerciseId(ExerciseRegistry.LAB, lab.slug());
    }

    ExerciseId exercise() {
        return exercise(lab);
    }

    /// The id of submissions and drafts.
    ExerciseId id() {
        return new onsite.app.practice.ExerciseStage(exercise(), number).idAmong(stages());
    }

    Stage stage() {
        return lab.stages().get(number - 1);
    }

    int stages() {
        return lab.stages().size();
    }

    Optional<LabStageRef> next() {
        return number < stages() ? Optional.of(new LabStageRef(lab, number + 1)) : Optional.empty();
    }

    /// Such as `Like counter, stage 2 of 3`.
    String name() {
        return lab.name() + (stages() == 1 ? "" : ", stage " + number + " of " + stages());
    }

    String path() {
        return ExerciseRegistry.address(exercise());
    }

    /// The URL of this stage's page.
    String address() {
        return path() + "?stage=" + number;
    }
}
