package onsite.app.lab;

import java.util.List;
import java.util.Optional;
import onsite.app.desk.Visit;
import onsite.app.practice.Exercises;
import onsite.app.practice.NextStep;
import onsite.app.practice.Remembered;
import onsite.app.web.Sketch;
import onsite.labs.Lab;

/// What's up next after a lab.
final class NextLab {
    private NextLab() {}

    /// The next lab that isn't done. Once they all are, it's whatever other pages recommend.
    ///
    /// @param all in order
    static Optional<NextStep> after(Lab done, List<Lab> all, Visit visit) {
        Remembered remembered = visit.practice().now();
        return LabOrder.after(done, all)
                .map(Task::exercise)
                .filter(id -> !remembered.isDone(id))
                .findFirst()
                .flatMap(visit.practice().exercises()::find)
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
                .or(() -> visit.next(Task.exercise(done)));
    }
}
