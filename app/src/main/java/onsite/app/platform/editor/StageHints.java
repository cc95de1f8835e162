package onsite.app.platform.editor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.app.platform.registry.HintLog.Revealed;
import onsite.exercise.InterviewerNotes;

/// The clarifying questions, hints and follow-ups of one stage, in Markdown. Routes and the journal identify a question
/// or a hint by its number, which is unique within the exercise.
///
/// @param hints in the order that they're revealed
/// @param mock the address that starts a mock round on this exercise
public record StageHints(
        List<Question> questions, List<Hint> hints, List<InterviewTabView.FollowUp> followUps, Optional<String> mock) {
    public record Question(int number, String question, String answer) {}

    public record Hint(int number, String text) {}

    public StageHints {
        questions = List.copyOf(questions);
        hints = List.copyOf(hints);
        followUps = List.copyOf(followUps);
    }

    public StageHints(List<Question> questions, List<Hint> hints) {
        this(questions, hints, List.of(), Optional.empty());
    }

    /// Numbers the questions and the hints consecutively, each from `first` on.
    public static StageHints numbered(int first, List<InterviewerNotes.Question> questions, List<String> hints) {
        var asked = new ArrayList<Question>();
        questions.forEach(each -> asked.add(new Question(first + asked.size(), each.question(), each.answer())));
        var told = new ArrayList<Hint>();
        hints.forEach(each -> told.add(new Hint(first + told.size(), each)));
        return new StageHints(asked, told);
    }

    /// The number of hints that the candidate has revealed.
    int shown(Revealed revealed) {
        return (int) hints.stream()
                .takeWhile(hint -> revealed.hints().contains(hint.number()))
                .count();
    }

    /// @param mistakes see [MistakeHints#shown]; empty if Onsite can't name any here
    /// @param address maps an action such as `hints/0` to its form's URL
    InterviewTabView view(Revealed revealed, Optional<List<String>> mistakes, UnaryOperator<String> address) {
        int shown = shown(revealed);
        List<InterviewTabView.Question> questionViews = new ArrayList<>();
        for (var each : questions) {
            boolean wasAsked = revealed.asked().contains(each.number());
            Optional<Html> answer = wasAsked ? Optional.of(Markdown.render(each.answer())) : Optional.empty();
            questionViews.add(new InterviewTabView.Question(
                    each.question(), address.apply("clarifications/" + each.number()), answer));
        }
        List<Html> shownHints = hints.stream()
                .limit(shown)
                .map(Hint::text)
                .map(Markdown::render)
                .toList();
        Optional<String> nextHint =
                hints.stream().skip(shown).findFirst().map(next -> address.apply("hints/" + next.number()));
        return new InterviewTabView(
                questionViews,
                shownHints,
                hints.size(),
                nextHint,
                mistakes.orElse(List.of()).stream().map(Markdown::render).toList(),
                mistakes.isPresent() ? Optional.of(address.apply("mistake")) : Optional.empty(),
                followUps,
                mock);
    }
}
