package onsite.app.study.plan;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.PerPersonCache;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.practice.LessonProgress;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.LearningPath;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Routes;
import onsite.exercise.ExerciseInfo;

/// The placement: a few ordinary problems, each of which lets a learner skip the start of some paths. It stores
/// nothing, because the ratings of those problems decide.
public record PlacementPages(AppContext app, PerPersonCache<StudyPlanService> plans) implements Routes {
    static final String PATH = "/placement";

    /// @param patterns the titles of the lessons that it stands for
    /// @param result a sentence; empty if they haven't solved it
    public record Row(ExerciseInfo problem, String patterns, boolean passed, String result) {
        public String address() {
            return ExerciseRegistry.address(problem.id());
        }
    }

    public record View(List<Row> rows, boolean followsPaths) {
        public boolean hasPassedAny() {
            return rows.stream().anyMatch(Row::passed);
        }
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, app.overview(this::show));
        routes.post(PATH, app.withUser(this::replan));
    }

    private void show(UserContext user, Context context) {
        LessonProgress progress = user.lessons();
        List<Row> rows = new ArrayList<>();
        progress.curriculum()
                .placement()
                .forEach((id, paths) ->
                        user.exercises().find(id).ifPresent(problem -> rows.add(row(problem, paths, progress))));
        boolean followsPaths =
                user.target().filter(StoredInterviewTarget::followsPaths).isPresent();
        app.show(context, "study/plan/placement", "Placement", Section.TODAY, new View(rows, followsPaths));
    }

    private static Row row(ExerciseInfo problem, List<LearningPath> paths, LessonProgress progress) {
        boolean passed = progress.isPlacedOut(paths.getFirst());
        String result = progress.practiced()
                .of(problem.id())
                .map(known -> passed
                        ? "Your plan skips the lessons and easy problems of these patterns."
                        : "The basics stay in your plan. " + known.last().reason())
                .orElse("");
        String patterns = paths.stream().map(path -> path.lesson().title()).collect(Collectors.joining(" · "));
        return new Row(problem, patterns, passed, result);
    }

    private void replan(UserContext user, Context context) {
        DailyTodoList.expire(user.journal(), plans.of(user).today(), app.now());
        context.redirect("/today", HttpStatus.SEE_OTHER);
    }
}
