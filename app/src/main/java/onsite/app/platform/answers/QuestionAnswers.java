package onsite.app.platform.answers;

import java.util.List;
import java.util.StringJoiner;
import onsite.career.story.Story;
import onsite.catalog.interview.Bar;
import onsite.catalog.interview.InterviewContent;
import onsite.debrief.Measured;
import onsite.debrief.Round;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.Question;
import onsite.interviewer.Probes;
import onsite.rubrics.Principles;

/// Describes, for the interviewer and for a reader, a question of the question bank.
public final class QuestionAnswers {
    private QuestionAnswers() {}

    /// The general follow-ups that fit it, for a guided round. An opinion has none.
    public static List<String> probes(Question question) {
        if (Story.isAskedFor(question)) {
            return Probes.STORY;
        }
        Bar bar = Bar.of(question.round(), true);
        if (bar.equals(Bar.BEHAVIORAL)) {
            return List.of();
        }
        return bar.equals(Bar.PROJECT) ? Probes.PROJECT : Probes.KNOWLEDGE;
    }

    /// The interviewer's notes on it, for a reader; may be empty.
    public static String task(InterviewContent content, Question question) {
        var text = new StringJoiner("\n\n");
        question.code().ifPresent(text::add);
        if (Story.isAskedFor(question) && !question.isPasted()) {
            text.add("The interviewer wants to hear that the candidate "
                    + Principles.of(question.theme(), content.questions().theme(question)) + ".");
        }
        if (!Story.isAskedFor(question) && Bar.of(question.round(), true).equals(Bar.BEHAVIORAL)) {
            text.add("This question asks what they think or want, not for a story. So ignore what the bar says about"
                    + " stories. A direct, honest answer with specific reasons is a yes.");
        }
        if (!question.touches().isEmpty()) {
            text.add("A strong answer usually covers this, though not every good one does: "
                    + String.join(" ", question.touches()));
        }
        return text.toString();
    }

    /// For an answer outside a mock round.
    public static Round round(InterviewContent content, Question question, String answer, Level level) {
        return new Round(
                level,
                content.bar(Bar.of(question.round(), true)),
                task(content, question),
                new Exchanges().add(question.asks(), answer).timeline(),
                Measured.NOTHING);
    }
}
