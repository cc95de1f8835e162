package onsite.app.study.guide;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.problemlists.ProblemQuery;
import onsite.app.platform.problemlists.SubmissionProgress;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.store.SingleEntryCache;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Routes;
import onsite.app.study.progress.AreaPractice;
import onsite.catalog.guide.GuideFiles;
import onsite.catalog.guide.Roadmap;
import onsite.exercise.ExerciseId;

/// Routes for the topic roadmap, with prerequisites and the candidate's progress.
public final class RoadmapPages implements Routes {
    private final AppContext app;

    /// Computed on first use, because the layout depends only on the catalog.
    private final SingleEntryCache<RoadmapDrawing> drawing = new SingleEntryCache<>();

    public RoadmapPages(AppContext app) {
        this.app = app;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/roadmap", app.overview(this::show));
    }

    private void show(UserContext user, Context context) {
        SubmissionProgress progress = user.progress();
        Optional<Roadmap> roadmap = app.catalog().guide().roadmap();
        List<RoadmapView.Topic> topics =
                roadmap.map(map -> RoadmapView.topics(map, progress)).orElse(List.of());
        Optional<Recommendation> next = user.next().among(List.of(ExerciseId.PROBLEM));
        var view = new RoadmapView(
                app.catalog().guideDiagnostics().stream().anyMatch(d -> d.file().equals(Path.of(GuideFiles.ROADMAP))),
                topics,
                roadmap.map(map -> drawing.of(map, RoadmapDrawing::of).with(topics)),
                SolvedProblemBars.of(app.catalog(), progress),
                next.flatMap(Recommendation::exercise)
                        .flatMap(id -> roadmap.flatMap(map -> topic(map, id)))
                        .orElse(""),
                AreaPractice.of(user.exercises(), user.practice().now(), _ -> true).stream()
                        .filter(area -> !area.address().equals(ProblemQuery.PATH))
                        .toList());
        app.show(context, "study/guide/roadmap", "Topics", Section.PROGRESS, view);
    }

    private static Optional<String> topic(Roadmap roadmap, ExerciseId problem) {
        return roadmap.topics().stream()
                .filter(topic -> topic.problems().contains(problem.slug()))
                .map(Roadmap.Topic::id)
                .findFirst();
    }
}
