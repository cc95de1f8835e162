package onsite.app.interview.debrief;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import onsite.app.interview.mock.MockContext;
import onsite.app.interview.mock.MockFormFields;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.interview.mock.RoundExerciseRequest;
import onsite.app.platform.answers.StoryAnswers;
import onsite.app.platform.answers.StoryEntries;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.Routes;
import onsite.career.story.Story;
import onsite.debrief.Moment;
import onsite.exercise.interview.Question;

/// The routes behind a debrief's "Try again from line 12" and "Save this story".
public record DebriefRoutes(MockContext mocks, RoundSubjects subjects) implements Routes {

    private static final String PATH = "/interview/session/{id}";

    @Override
    public void addTo(RoutesConfig routes) {
        routes.post(PATH + "/retry", RepeatedForms.once(mocks.withUser(this::retry)));
        routes.post(PATH + "/stories/{item}/save", RepeatedForms.once(mocks.withUser(this::saveStory)));
    }

    private void retry(MockUserContext mock, Context context) {
        RoundState round = mock.round(context);
        int item = MockFormFields.number(context, "item");
        String before = FormParams.field(context, "before");
        Instant moment = Instant.ofEpochMilli(before.matches("\\d{1,15}") ? Long.parseLong(before) : 0);
        if (!round.ended() || !subjects.retries(mock, round).test(new Moment(item, moment, Duration.ZERO))) {
            throw Refusals.conflict("Can't go back", "Onsite can't reopen this round at that moment.");
        }
        var fork = new RoundFork(mock, round, moment);
        RoundExerciseState exercise = round.items().get(item);
        mock.user()
                .journal()
                .inTransaction(() -> context.redirect(
                        exercise.room().isEmpty() ? fork.inRound() : fork.onOwnPage(exercise), HttpStatus.SEE_OTHER));
    }

    /// Saves it as one text, because only the candidate knows which part is which. A second click opens the same story.
    private void saveStory(MockUserContext mock, Context context) {
        RoundState round = mock.round(context);
        RoundExerciseState item =
                RoundExerciseRequest.item(round, MockFormFields.number(context.pathParam("item"), "item"));
        Optional<Question> question = mock.question(item).filter(StoryAnswers::isAboutExperience);
        if (question.isEmpty() || !round.ended() || item.written().isBlank()) {
            throw Refusals.notFound("No story", "You told no story for that question.");
        }
        var story = new Story(
                question.get().name(),
                Map.of(),
                "",
                new TreeSet<>(Set.of(question.get().slug().text())),
                Optional.of(item.written()));
        JournalEntries<Story> stories = mock.user().journal().entries(StoryEntries.KIND);
        String id = stories.current().stream()
                .filter(saved -> saved.body().equals(story))
                .map(JournalEntry::id)
                .findFirst()
                .orElseGet(() -> mocks.app().newId().text());
        stories.put(id, story, mocks.app().now());
        context.redirect("/stories/" + id, HttpStatus.SEE_OTHER);
    }
}
