package onsite.app.study.progress;

import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import onsite.app.platform.practice.ExerciseReviewState;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.practice.ReviewDates;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.coach.evidence.HelpUsed;
import onsite.exercise.ExerciseId;

/// Tells the coding problems that the candidate last solved alone from those that took help.
///
/// @param alone how many Onsite judged, and saw no help for
/// @param helped the one that's due first comes first
public record HelpedProblems(int alone, List<Helped> helped) {
    /// @param standing such as `Solved with hints, due in 1 day`
    public record Helped(String name, String address, HelpUsed help, String standing) {}

    static HelpedProblems of(PracticeHistory practice) {
        PracticeSnapshot remembered = practice.now();
        ReviewDates dates = practice.reviewDates();
        List<ExerciseReviewState> judged = practice.exercises()
                .all(ExerciseId.PROBLEM)
                .flatMap(problem -> remembered.of(problem.id()).stream())
                .filter(ExerciseReviewState::wasJudgedHere)
                .toList();
        List<Helped> helped = judged.stream()
                .filter(known -> known.help() != HelpUsed.NONE)
                .sorted(Comparator.comparing(dates::day))
                .map(known -> new Helped(
                        practice.exercises()
                                .find(known.exercise())
                                .orElseThrow()
                                .name(),
                        ExerciseRegistry.address(known.exercise()),
                        known.help(),
                        dates.standing(known)))
                .toList();
        return new HelpedProblems(judged.size() - helped.size(), helped);
    }

    /// Such as `12 alone, 3 with hints, 1 after the editorial`.
    public String words() {
        var words = new StringJoiner(", ").add(alone + " " + HelpUsed.NONE.words());
        helped.stream()
                .collect(Collectors.groupingBy(Helped::help, TreeMap::new, Collectors.counting()))
                .forEach((help, count) -> words.add(count + " " + help.words()));
        return words.toString();
    }
}
