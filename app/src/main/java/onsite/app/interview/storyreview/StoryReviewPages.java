package onsite.app.interview.storyreview;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import onsite.app.interview.advice.AdviceEntries;
import onsite.app.interview.advice.AdviceService;
import onsite.app.interview.advice.RoundAdvice;
import onsite.app.interview.mock.MockContext;
import onsite.app.interview.mock.MockFormFields;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.interview.mock.RoundExerciseRequest;
import onsite.app.platform.refusal.Refusals;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.stories.StoryEntries;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.Routes;
import onsite.career.story.Story;
import onsite.rubrics.Answer;
import onsite.rubrics.advice.SelfReview;

/// Routes that go through a round's story, and save it.
public record StoryReviewPages(MockContext mocks, AdviceService advice) implements Routes {

    private static final String PATH = "/interview/session/{id}/stories/{item}";

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, mocks.withUser(this::show));
        routes.post(PATH, mocks.withUser(this::mark));
        routes.post(PATH + "/save", RepeatedForms.once(mocks.withUser(this::save)));
    }

    private static StoryReviewView view(RoundAdvice advice, Context context) {
        RoundState round = advice.round();
        RoundExerciseState item =
                RoundExerciseRequest.item(round, MockFormFields.number(context.pathParam("item"), "item"));
        Answer story = advice.story(item)
                .orElseThrow(() -> Refusals.notFound("No story", "You told no story for that question."));
        return new StoryReviewView(
                round,
                item,
                story,
                advice.mock().level(round),
                advice.selfReview(item),
                FormParams.query(context, "criterion"));
    }

    private void show(MockUserContext mock, Context context) {
        StoryReviewView view = view(advice.opened(mock, mock.round(context)), context);
        String template = view.current().isPresent() ? "mark" : "marked";
        mocks.app().show(context, "interview/storyreview/" + template, "Go through your story", Section.MOCK, view);
    }

    private void mark(MockUserContext mock, Context context) {
        StoryReviewView view = view(advice.opened(mock, mock.round(context)), context);
        String criterion = FormParams.field(context, "criterion");
        if (view.criteria().stream().noneMatch(each -> each.id().equals(criterion))) {
            throw Refusals.invalid("No such question", "Go back, and reload the page.");
        }
        List<String> chosen =
                FormParams.field(context, "missing").isEmpty() ? context.formParams("passage") : List.of();
        List<Integer> passages = view.passages().stream()
                .map(SelfReview.Passage::index)
                .filter(index -> chosen.contains(index.toString()))
                .toList();
        mock.user()
                .journal()
                .entries(AdviceEntries.SELF_REVIEW)
                .put(
                        view.round().conversation(view.item().index()),
                        view.review().with(criterion, passages),
                        mocks.app().now());
        context.redirect(view.address(), HttpStatus.SEE_OTHER);
    }

    /// A second click opens the same story.
    private void save(MockUserContext mock, Context context) {
        RoundAdvice round = advice.of(mock, mock.round(context));
        StoryReviewView view = view(round, context);
        Story story = StoryFromRound.of(mock.question(view.item()).orElseThrow(), view.story(), view.review());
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
