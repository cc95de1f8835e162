package onsite.app.exercises.codereview;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import onsite.app.platform.roundkinds.InterviewScript;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.InterviewerNotes.Question;
import onsite.interviewer.Agenda;
import onsite.interviewer.Brief;

/// Briefs the interviewer on a code review. It has no hints, because any hint would tell which changes have faults.
final class CodeReviewScript implements InterviewScript {
    private static final String STATEMENT =
            "Review three pull requests by a colleague. Comment on their lines, and back up whatever blocks the merge.";

    private static final String APPROACH =
            "They should read the code against its description and the rules, and try edge cases. The decision is theirs: never say whether a pull request is right.";

    private static final List<Question> FACTS = List.of(
            new Question(
                    "Does every pull request have a bug?",
                    "Any of them could be right or wrong, so judge each one on its own.",
                    List.of("How many are wrong?", "Is there always a bug?")),
            new Question(
                    "Should I comment on style?",
                    "Leave style aside. I care about whether it's correct and fast enough.",
                    List.of("Do names and formatting matter?", "What should I look for?")));

    private static final Agenda AGENDA = new Agenda(
            "A colleague wants to merge this code. Read it, and tell me what you're checking as you go.",
            "What will you check first?",
            "Go ahead and check it.",
            "Go ahead and make your call.",
            List.of(
                    "Pick one piece of code that you accepted or rejected. What does it do, and why did you decide that way?",
                    "How did you check that?"));

    @Override
    public Optional<Brief> brief(ExerciseId exercise, int stage, LoadedContent content) {
        return Optional.of(
                new Brief(STATEMENT, Brief.numbered(FACTS), APPROACH, new TreeMap<>(), 0, List.of(), "", AGENDA));
    }
}
