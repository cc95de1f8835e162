package onsite.app.career.stories;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.answers.StoryEntries;
import onsite.app.platform.answers.StoryFeedbackView;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RequestGuard;
import onsite.app.platform.web.Routes;
import onsite.career.story.Story;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.Question;

/// Asks a question, and gives the candidate two minutes to answer it with one of their stories.
record RehearsalPages(AppContext app) implements Routes {
    private static final String PATH = "/" + ExerciseRegistry.STORY + "/{slug}";

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/stories/ask", app.withUser(this::ask));
        routes.get(PATH, app.withUser(this::show));
        app.addRating(routes, PATH, RehearsalPages::exercise);
    }

    private static ExerciseInfo exercise(UserContext user, Context context) {
        return user.exercises().named(ExerciseRegistry.STORY, context.pathParam("slug"));
    }

    /// Redirects to a random question, because in an interview nobody says which story to tell.
    private void ask(UserContext user, Context context) {
        List<Question> likely = StoryTopics.of(app.interview(), user).likely();
        if (likely.isEmpty()) {
            throw Refusals.conflict("Nothing to ask", "The content folder has no behavioral questions.");
        }
        Question question = likely.get(app.random().nextInt(likely.size()));
        context.redirect(ExerciseRegistry.address(ExerciseId.question(question.slug())));
    }

    private void show(UserContext user, Context context) {
        ExerciseInfo exercise = exercise(user, context);
        String id = exercise.id().slug().text();
        Story story =
                user.journal().entries(StoryEntries.KIND).find(id).orElseThrow().body();
        StoryTopics topics = StoryTopics.of(app.interview(), user);
        List<StoryTopics.Prompt> prompts = topics.prompts(story);
        Optional<StoryTopics.Prompt> prompt = FormParams.query(context, "question")
                .flatMap(topics::question)
                .map(StoryTopics.Prompt::of)
                .or(() -> any(prompts));
        RequestGuard.allowRecording(context);
        var view = new RehearsalView(
                id,
                StoryFeedbackView.of(story),
                prompt,
                prompts.size() > 1,
                user.rating().view(exercise, user::next));
        app.show(context, "career/stories/rehearse", exercise.name(), Section.PRACTICE, view);
    }

    private Optional<StoryTopics.Prompt> any(List<StoryTopics.Prompt> prompts) {
        return prompts.isEmpty()
                ? Optional.empty()
                : Optional.of(prompts.get(app.random().nextInt(prompts.size())));
    }
}
