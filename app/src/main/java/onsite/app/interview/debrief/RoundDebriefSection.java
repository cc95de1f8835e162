package onsite.app.interview.debrief;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import onsite.app.interview.conversation.InterviewConversation;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.answers.StoryAnswers;
import onsite.app.platform.answers.StoryExampleView;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.coach.mock.TargetComplexity;
import onsite.exercise.Bound;
import onsite.exercise.Complexity;
import onsite.exercise.ExerciseId;
import onsite.exercise.InterviewerNotes;
import onsite.exercise.Problem;
import onsite.exercise.interview.RoundOutline;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.Brief;

/// The debrief's section for one exercise: the candidate's answer beside a strong one, and the follow-up questions.
///
/// @param item its index
/// @param yours the candidate's answers and notes; empty for code
/// @param strong the points of a strong answer
/// @param stories which of the candidate's stories fit; empty if the question doesn't ask for one
/// @param followUps those that were asked, and then the other prepared ones
/// @param stages how long each one took; may be empty
/// @param example a strong story for a similar question
/// @param canSave whether the answer is a story
public record RoundDebriefSection(
        String name,
        int item,
        String yours,
        List<String> strong,
        String stories,
        List<FollowUpPair> followUps,
        String stages,
        Optional<StoryExampleView> example,
        boolean canSave) {

    static RoundDebriefSection of(MockUserContext mock, RoundState round, RoundExerciseState item) {
        InterviewerNotes notes = mock.notes(item);
        return new RoundDebriefSection(
                mock.name(item),
                item.index(),
                item.exercise().is(ExerciseId.QUESTION) ? item.written() : "",
                mock.problem(item).map(RoundDebriefSection::strong).orElse(notes.signals()),
                mock.stories().of(item),
                FollowUpPair.of(
                        InterviewConversation.of(mock, round, item).lines(),
                        mock.brief(round, item)
                                .map(Brief::followUps)
                                .filter(_ -> !item.isProblem())
                                .orElse(notes.followUps())),
                stages(mock, round, item),
                mock.question(item).flatMap(mock.app().interview()::example).map(StoryExampleView::new),
                mock.question(item).filter(StoryAnswers::isAboutExperience).isPresent()
                        && !item.written().isBlank());
    }

    /// Describes a strong answer: the last hint, which gives away the whole approach, and the expected complexity.
    public static List<String> strong(Problem problem) {
        List<String> strong = new ArrayList<>();
        problem.interview().hints().reversed().stream()
                .findFirst()
                .ifPresent(hint -> strong.add(hint.replace("`", "")));
        strong.add("That takes " + problem.bound().map(Bound::describe).orElseGet(() -> measuredCosts(problem)));
        return strong;
    }

    private static String measuredCosts(Problem problem) {
        TargetComplexity goal = TargetComplexity.of(problem);
        Complexity complexity = problem.complexity();
        String time = goal.words(goal.total());
        String space = complexity.spaceFactor().orElse(HumanFormat.growth(complexity.space()));
        return goal.perCall()
                ? "%s and O(%s) space.".formatted(time, space)
                : "%s time and O(%s) space.".formatted(time, space) + HumanFormat.aboutN(complexity.sizeMeans());
    }

    private static String stages(MockUserContext mock, RoundState round, RoundExerciseState item) {
        List<RoundOutline.Stage> stages = mock.mocks().stages(round, item);
        var times = new StringJoiner(", ");
        for (int i = 0; i < stages.size(); i++) {
            long seconds = item.millisByStage().getOrDefault(i, 0L) / 1000;
            if (seconds > 0) {
                times.add(stages.get(i).name() + " " + HumanFormat.clock(Duration.ofSeconds(seconds)));
            }
        }
        return times.toString();
    }
}
