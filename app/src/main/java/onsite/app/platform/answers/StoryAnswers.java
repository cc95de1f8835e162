package onsite.app.platform.answers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.career.story.Story;
import onsite.catalog.interview.Bar;
import onsite.catalog.interview.InterviewContent;
import onsite.coach.loop.InterviewSkillArea;
import onsite.debrief.Measured;
import onsite.debrief.Round;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.RoundType;
import onsite.rubrics.Principles;

/// Describes, for a reader, one of the candidate's own stories, written or told aloud.
public final class StoryAnswers {
    private static final String QUESTION = "Tell me about something that happened to you at work.";

    private StoryAnswers() {}

    /// Its title is private, and stays out. One that was written for another type of question, such as a project,
    /// gets that question and its bar.
    public static Round round(InterviewContent content, Story story, String text, Level level) {
        Optional<Question> own = content.questions().questions().values().stream()
                .filter(question -> isAboutExperience(question) && !Story.isAskedFor(question))
                .filter(question -> story.answers().contains(question.slug().text()))
                .findFirst();
        return own.map(question -> QuestionAnswers.round(content, question, text, level))
                .orElseGet(() -> new Round(
                        level,
                        content.bar(Bar.BEHAVIORAL),
                        "This is a story that they've prepared, so nobody asked follow-up questions.",
                        new Exchanges().add(QUESTION, text).timeline(),
                        Measured.NOTHING));
    }

    /// Whether the candidate can prepare a story for it.
    public static boolean isAboutExperience(Question question) {
        return InterviewSkillArea.of(question.round()) == InterviewSkillArea.BEHAVIORAL;
    }

    /// What a story has to show for each of the ids in [Story#answers]. A theme's principle isn't enough for one of
    /// its questions: a story about a mistake also needs a mistake.
    public static List<Round.Claim> claims(InterviewContent content, Story story) {
        List<Round.Claim> claims = new ArrayList<>();
        for (String id : story.answers()) {
            principle(content, id)
                    .or(() -> question(content, id)
                            .flatMap(question -> principle(content, question.theme())
                                    .map(did -> did + ", and the event fits the question “"
                                            + question.asks().strip() + "”")))
                    .ifPresent(did -> claims.add(new Round.Claim(
                            id,
                            "In this story, the candidate personally " + did
                                    + ". Naming the value, and what “we” did, don't count.")));
        }
        return claims;
    }

    private static Optional<Question> question(InterviewContent content, String slug) {
        return content.questions().of(RoundType.BEHAVIORAL).stream()
                .filter(question -> question.slug().text().equals(slug))
                .findFirst();
    }

    private static Optional<String> principle(InterviewContent content, String theme) {
        return content.questions().themes().stream()
                .filter(each ->
                        each.round() == RoundType.BEHAVIORAL && each.id().equals(theme))
                .map(each -> Principles.of(theme, each.label()))
                .findFirst();
    }
}
