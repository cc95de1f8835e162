package onsite.app.exercises.questions;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import onsite.app.platform.answers.QuestionFinder;
import onsite.app.platform.answers.QuestionStoriesView;
import onsite.app.platform.answers.StoryAnswers;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RequestGuard;
import onsite.app.platform.web.Routes;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.RoundType;

/// Routes for self-rated exercises: interview questions, and exercises that the candidate added from other sites.
record SelfRatedExercisePages(AppContext app) implements Routes {
    private static final Set<RoundType> SHORT_ANSWERS =
            Set.of(RoundType.BEHAVIORAL, RoundType.CROSS_FUNCTIONAL, RoundType.DOMAIN);
    private static final int ANSWER_MINUTES = 2;

    @Override
    public void addTo(RoutesConfig routes) {
        addTo(routes, "/questions/{slug}", ExerciseId.QUESTION);
        addTo(routes, "/own/{slug}", ExerciseId.OWN);
    }

    private void addTo(RoutesConfig routes, String path, String kind) {
        BiFunction<UserContext, Context, ExerciseInfo> exercise =
                (user, context) -> user.exercises().named(kind, context.pathParam("slug"));
        routes.get(path, app.withUser((user, context) -> show(user, context, exercise.apply(user, context))));
        app.addRating(routes, path, exercise);
    }

    private void show(UserContext user, Context context, ExerciseInfo exercise) {
        ExerciseId id = exercise.id();
        Optional<Question> question = new QuestionFinder(app.interview(), user.journal()).find(id);
        String about = question.map(asked -> asked.round().label() + " · " + exercise.group())
                .orElse("");
        int minutes =
                question.filter(asked -> SHORT_ANSWERS.contains(asked.round())).isPresent()
                        ? ANSWER_MINUTES
                        : exercise.minutes();

        var view = new SelfRatedExerciseView(
                exercise.id().text(),
                exercise.name(),
                about,
                minutes,
                question.filter(asked -> asked.round() == RoundType.PROJECT).isPresent(),
                exercise.link().orElse(""),
                question.map(SelfRatedExercisePages::asks),
                question.flatMap(Question::code).map(code -> Markdown.render("~~~~java\n" + code + "\n~~~~")),
                question.map(Question::followUps).orElse(List.of()),
                user.withholdsAnswer(id)
                        ? List.of()
                        : question.map(Question::touches).orElse(List.of()),
                question.filter(asked -> StoryAnswers.isAboutExperience(asked) && !asked.isPasted())
                        .map(asked -> QuestionStoriesView.of(asked, user.journal())),
                user.rating().view(exercise, user::next));
        RequestGuard.allowRecording(context);
        app.show(context, "exercises/questions/exercise", exercise.name(), Section.PRACTICE, view);
    }

    /// What the candidate pasted is plain text.
    private static Html asks(Question question) {
        return Markdown.render(
                question.isPasted() ? question.asks().replaceAll("\\p{Punct}", "\\\\$0") : question.asks());
    }
}
