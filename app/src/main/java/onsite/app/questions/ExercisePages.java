package onsite.app.questions;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.practice.StoriesAtHand;
import onsite.app.web.Chrome;
import onsite.app.web.Guard;
import onsite.app.web.Markdown;
import onsite.app.web.Routes;
import onsite.catalog.interview.Questions;
import onsite.coach.loop.Discipline;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.RoundType;

/// Routes for self-rated exercises: interview questions, and exercises that the candidate added from other sites.
public final class ExercisePages implements Routes {
    private static final Set<RoundType> SHORT_ANSWERS =
            Set.of(RoundType.BEHAVIORAL, RoundType.CROSS_FUNCTIONAL, RoundType.DOMAIN);
    private static final int ANSWER_MINUTES = 2;

    private final Questions questions;
    private final House house;

    ExercisePages(House house) {
        this.house = house;
        this.questions = house.interview().questions();
    }

    @Override
    public void addTo(RoutesConfig routes) {
        addTo(routes, "/questions/{slug}", ExerciseId.QUESTION);
        addTo(routes, "/own/{slug}", ExerciseId.OWN);
    }

    private void addTo(RoutesConfig routes, String path, String kind) {
        BiFunction<Visit, Context, Exercise> exercise =
                (visit, context) -> visit.practice().exercises().named(kind, context.pathParam("slug"));
        routes.get(path, context -> {
            Visit visit = house.visit(context);
            show(visit, context, exercise.apply(visit, context));
        });
        house.addRating(routes, path, exercise);
    }

    private void show(Visit visit, Context context, Exercise exercise) {
        Optional<Question> question = Optional.ofNullable(
                        questions.questions().get(exercise.id().slug()))
                .filter(_ -> exercise.id().is(ExerciseId.QUESTION));
        String about = question.map(asked -> asked.round().label() + " · " + exercise.group())
                .orElse("");
        var view = new ExerciseView(
                exercise.id().text(),
                exercise.name(),
                about,
                question.filter(asked -> SHORT_ANSWERS.contains(asked.round())).isPresent()
                        ? ANSWER_MINUTES
                        : exercise.minutes(),
                exercise.link().orElse(""),
                question.map(asked -> Markdown.render(asked.asks())),
                question.flatMap(Question::code).map(code -> Markdown.render("~~~~java\n" + code + "\n~~~~")),
                question.map(Question::followUps).orElse(List.of()),
                question.map(Question::touches).orElse(List.of()),
                question.filter(asked -> Discipline.of(asked.round()) == Discipline.BEHAVIORAL)
                        .map(asked -> StoriesAtHand.of(asked, visit.journal())),
                visit.rating().view(exercise, visit::next));
        Guard.allowRecording(context);
        house.show(context, "questions/exercise", exercise.name(), Chrome.Section.PRACTICE, view);
    }
}
