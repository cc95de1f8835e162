package onsite.app.lab;

import onsite.exercise.ExerciseId;
import onsite.exercise.Exercise;
import java.util.List;
import java.util.Optional;
import onsite.app.desk.Visit;
import onsite.app.practice.Exercises;
import onsite.app.practice.NextStep;
import onsite.app.practice.Remembered;
import onsite.app.web.Sketch;

/// Recommends the next exercise after a lab.
final class NextLab {
    private NextLab() {}

    /// The next unfinished lab. Once all are done, falls back to the general recommendation.
    static Optional<NextStep> after(ExerciseId done, Visit visit) {
        List<ExerciseId> all = visit.practice().exercises().all(Exercises.LAB).map(Exercise::id).toList();
        Remembered remembered = visit.practice().now();
        return LabOrder.after(done, all).filter(id -> !remembered.isDone(id)).findFirst().flatMap(visit.practice().exercises()::find)
                .map(next -> new NextStep(
                        Optional.of(next.id()),
                        next.name(),
                        next.question(),
                        Sketch.of(next),
                        next.minutes(),
                        next.group(),
                        remembered.unsolved().containsKey(next.id()) ? "Continue" : "Start",
                        Exercises.address(next.id()),
                        Optional.empty(),
                        false))
                .or(() -> visit.next(done));
    }
}
