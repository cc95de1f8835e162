package onsite.app.interview.debrief;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import onsite.app.interview.advice.FollowUpPair;
import onsite.app.interview.advice.RoundAdvice;
import onsite.app.interview.conversation.ConversationLine;
import onsite.app.interview.conversation.InterviewConversation;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.stories.StoryExampleView;
import onsite.coach.mock.RoundResult;
import onsite.coach.mock.Scorecard;
import onsite.coach.mock.TargetComplexity;
import onsite.coach.session.ScoreRow;
import onsite.exercise.Bound;
import onsite.exercise.Complexity;
import onsite.exercise.InterviewerNotes;
import onsite.exercise.Problem;
import onsite.exercise.interview.RoundOutline;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.Brief;
import onsite.rubrics.advice.Coaching;

/// The debrief's section for one exercise: the candidate's answer beside a strong one, the follow-up questions, and
/// the conversation.
///
/// @param rows its own table, if the round has several exercises
/// @param yours the candidate's approach, or answers and notes
/// @param strong the points of a strong answer
/// @param stories which of the candidate's stories fit; empty if the question doesn't ask for one
/// @param followUps those that were asked, and then the other prepared ones
/// @param stages how long each one took; may be empty
/// @param open whether to expand the comparison, because a round without a reader has nothing else to show
/// @param example a strong story for a similar question
/// @param rewrite the candidate's story, as a model reordered it
public record RoundDebriefSection(
        String name,
        List<ScoreRow> rows,
        String yours,
        List<String> strong,
        String stories,
        List<FollowUpPair> followUps,
        List<ConversationLine> lines,
        String stages,
        boolean open,
        Optional<StoryExampleView> example,
        Optional<Coaching.Rewrite> rewrite) {

    static RoundDebriefSection of(RoundAdvice advice, RoundExerciseState item, RoundResult result) {
        MockUserContext mock = advice.mock();
        RoundState round = advice.round();
        Optional<Scorecard> score = Optional.ofNullable(result.scores().get(item.index()));
        InterviewerNotes notes = mock.notes(item);
        List<ConversationLine> lines =
                InterviewConversation.of(mock, round, item).lines();
        return new RoundDebriefSection(
                mock.name(item),
                round.gradedItems().size() > 1 ? score.map(RoundDebrief::rows).orElse(List.of()) : List.of(),
                yours(item),
                mock.problem(item).map(RoundDebriefSection::strong).orElse(notes.signals()),
                mock.stories().of(item),
                FollowUpPair.of(
                        lines,
                        mock.brief(round, item)
                                .map(Brief::followUps)
                                .filter(_ -> !item.isProblem())
                                .orElse(notes.followUps())),
                lines,
                stages(mock, advice.round(), item),
                !round.plan().reader()
                        && score.isEmpty()
                        && (item.index() == 0 || !item.written().isBlank()),
                mock.question(item).flatMap(mock.app().interview()::example).map(StoryExampleView::new),
                advice.coaching().flatMap(coaching -> coaching.rewrite(item.index())));
    }

    /// Joins all of the candidate's approaches, because a later one may only add to an earlier one.
    private static String yours(RoundExerciseState item) {
        return item.approach().isEmpty()
                ? item.written()
                : item.approaches().stream()
                        .map(RoundExerciseState.Approach::text)
                        .filter(text -> !text.isBlank())
                        .distinct()
                        .collect(Collectors.joining("\n\n"));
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
