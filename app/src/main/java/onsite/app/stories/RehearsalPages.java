package onsite.app.stories;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.List;
import java.util.Optional;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.practice.Exercises;
import onsite.app.practice.StoryView;
import onsite.app.store.Kind;
import onsite.app.web.Chrome;
import onsite.app.web.Guard;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.career.story.Story;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.Question;

/// Asks a question, and gives the candidate two minutes to answer it with one of their stories.
final class RehearsalPages implements Routes {
    private static final String PATH = "/" + Exercises.STORY + "/{slug}";

    private final House house;

    RehearsalPages(House house) {
        this.house = house;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/stories/ask", this::ask);
        routes.get(PATH, this::show);
        house.addRating(routes, PATH, RehearsalPages::exercise);
    }

    private static Exercise exercise(Visit visit, Context context) {
        return visit.practice().exercises().named(Exercises.STORY, context.pathParam("slug"));
    }

    /// Redirects to a random question, because in an interview nobody says which story to tell.
    private void ask(Context context) {
        Visit visit = house.visit(context);
        List<Question> likely = Topics.of(house.interview(), visit).likely();
        if (likely.isEmpty()) {
            throw new Refusal(409, "Nothing to ask", "The content folder has no behavioral questions.");
        }
        Question question = likely.get(house.random().nextInt(likely.size()));
        context.redirect(Exercises.address(ExerciseId.question(question.slug())));
    }

    private void show(Context context) {
        Visit visit = house.visit(context);
        Exercise exercise = exercise(visit, context);
        String id = exercise.id().slug().text();
        Story story = visit.journal().entries(Kind.STORY).find(id).orElseThrow().body();
        Topics topics = Topics.of(house.interview(), visit);
        List<Topics.Prompt> prompts = topics.prompts(story);
        Optional<Topics.Prompt> prompt = Optional.ofNullable(context.queryParam("question"))
                .flatMap(topics::question)
                .map(Topics.Prompt::of)
                .or(() -> any(prompts));
        Guard.allowRecording(context);
        house.show(
                context,
                "stories/rehearse",
                exercise.name(),
                Chrome.Section.PRACTICE,
                new RehearsalView(
                        id,
                        StoryView.of(story),
                        prompt,
                        prompts.size() > 1,
                        visit.rating().view(exercise, visit::next),
                        house.ownModel().name()));
    }

    private Optional<Topics.Prompt> any(List<Topics.Prompt> prompts) {
        return prompts.isEmpty()
                ? Optional.empty()
                : Optional.of(prompts.get(house.random().nextInt(prompts.size())));
    }
}
