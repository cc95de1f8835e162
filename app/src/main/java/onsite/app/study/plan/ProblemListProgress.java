package onsite.app.study.plan;

import onsite.app.platform.practice.ListProgress;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.problemlists.ProblemList;
import onsite.app.platform.problemlists.ProblemQuery;
import onsite.app.platform.registry.ExerciseRegistry;

/// The candidate's progress on the problem list that their plan follows.
///
/// @param id of the list
/// @param problems the list's size, including problems that Onsite lacks
public record ProblemListProgress(String id, String name, int solved, int problems) {

    static ProblemListProgress of(ProblemList list, ExerciseRegistry exercises, PracticeSnapshot remembered) {
        int solved = new ListProgress(list, exercises, remembered).solved();
        return new ProblemListProgress(list.id(), list.name(), solved, list.size());
    }

    /// Such as `NeetCode 150: 12 of 150 solved`.
    public String words() {
        return name + ": " + solved + " of " + problems + " solved";
    }

    /// The URL of the list's problems.
    public String address() {
        return ProblemQuery.PATH + "?list=" + id;
    }
}
