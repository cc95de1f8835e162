package onsite.app.mock;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.rounds.RoundItem;
import onsite.app.rounds.RoundState;
import onsite.app.text.HumanFormat;
import onsite.app.web.Html;
import onsite.app.web.Markdown;
import onsite.coach.mock.ComplexityGoal;
import onsite.coach.mock.RoundResult;
import onsite.coach.mock.Scorecard;
import onsite.exercise.Problem;

/// Builds the debrief's section for each exercise: the candidate's answer beside a strong one, the follow-up questions,
/// and the conversation.
record DebriefSectionBuilder(SessionViewBuilder rounds, CodingViewBuilder coding, StoryMatcher stories) {

    RoundDebrief.Part of(RoundState round, RoundItem item, RoundResult result) {
        Optional<Scorecard> score = Optional.ofNullable(result.scores().get(item.index()));
        Optional<Problem> problem = coding.problem(item);
        QuestionView question = rounds.question(item, true);
        return new RoundDebrief.Part(
                rounds.name(item),
                score.filter(_ -> round.items().size() > 1)
                        .map(RoundDebriefBuilder::rows)
                        .orElse(List.of()),
                yours(item),
                problem.map(DebriefSectionBuilder::strong).orElse(question.touches()),
                stories.of(item),
                problem.map(each -> each.interview().followUps().stream()
                                .map(q -> answer(q.question(), Markdown.render(q.answer())))
                                .toList())
                        .orElseGet(() -> question.followUps().stream()
                                .map(q -> answer(q, Html.NONE))
                                .toList()),
                rounds.conversation(round, item).lines(),
                stages(round, item),
                score.isEmpty() && (item.index() == 0 || !item.notes().isBlank()));
    }

    /// Joins all of the candidate's approaches, because a later one may only add to an earlier one.
    private static String yours(RoundItem item) {
        return item.approach().isEmpty()
                ? item.notes()
                : item.approaches().stream()
                        .map(RoundItem.Approach::text)
                        .filter(text -> !text.isBlank())
                        .distinct()
                        .collect(Collectors.joining("\n\n"));
    }

    private static InterviewerView.Answer answer(String question, Html answer) {
        return new InterviewerView.Answer(question, answer, false);
    }

    /// Describes a strong answer: the last hint, which gives away the whole approach, and the expected complexity.
    static List<String> strong(Problem problem) {
        ComplexityGoal goal = ComplexityGoal.of(problem);
        String size = problem.complexity().sizeMeans();
        List<String> strong = new ArrayList<>();
        problem.interview().hints().reversed().stream()
                .findFirst()
                .ifPresent(hint -> strong.add(hint.replace("`", "")));
        strong.add((goal.perCall() ? "That takes %s and O(%s) space." : "That takes %s time and O(%s) space.")
                        .formatted(
                                goal.words(goal.total()),
                                HumanFormat.growth(problem.complexity().space()))
                + (goal.perCall() ? "" : HumanFormat.aboutN(size)));
        return strong;
    }

    private String stages(RoundState round, RoundItem item) {
        return rounds.stages(round, item, round.endedAt().orElse(round.startedAt())).stream()
                .filter(stage -> stage.usedSeconds() > 0)
                .map(stage -> stage.name() + " " + SessionView.clock(stage.usedSeconds()))
                .collect(Collectors.joining(", "));
    }
}
