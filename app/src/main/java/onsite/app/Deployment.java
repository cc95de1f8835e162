package onsite.app;

import io.javalin.http.Context;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import onsite.app.exercises.incident.RunningShopRegistry;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.PerPersonCache;
import onsite.app.platform.context.SubjectSource;
import onsite.app.platform.html.Html;
import onsite.app.platform.modelclient.LanguageModelSettings;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.registry.AssignedExercise;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.submissions.Graders;
import onsite.app.platform.submissions.JudgingMetrics;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.submissions.SubmissionService;
import onsite.app.platform.web.RouteTable;
import onsite.app.platform.web.Routes;
import onsite.app.platform.web.WebServer;

/// Everything that differs between a single-user server and a group's server.
sealed interface Deployment permits LocalDeployment, GroupDeployment {
    Store openStore();

    SharedProgramRunner programRunner();

    /// @param stop stops judging, and closes the submissions
    record Judging(SubmissionService submissions, Runnable stop) {}

    Judging judging(Store store, Graders graders, SharedProgramRunner shared, JudgingMetrics metrics);

    LanguageModelSettings languageModel();

    RunningShopRegistry shops(SharedProgramRunner shared, Path folder);

    /// The user who sent the request.
    PersonId person(Context request);

    /// Deployment-specific routes, which are registered before all others.
    ///
    /// @param rounds finds finished mock rounds
    List<Routes> routes(AppContext app, SubjectSource rounds);

    /// The part of Today that shows what teachers assigned.
    default Function<Context, Html> assigned(AppContext app) {
        return _ -> Html.NONE;
    }

    /// The assigned exercises that are up next for a person.
    default List<AssignedExercise> homework(Store store, PersonId person, ExerciseRegistry exercises) {
        return List.of();
    }

    /// Preloads the practice history for the first page, asynchronously.
    ///
    /// @return completes when it's done, and never fails
    default CompletableFuture<?> preload(PerPersonCache<PracticeHistory> practice) {
        return CompletableFuture.completedFuture(true);
    }

    /// @param latest in development, supplies the hot-reloaded site
    WebServer listen(RouteTable site, Optional<Supplier<RouteTable>> latest, MeterRegistry registry);

    /// Starts the background tasks that run alongside the server.
    ///
    /// @return stops them
    default Runnable startBackgroundTasks(Store store, WebServer web) {
        return () -> {};
    }

    /// The lines to print once the server is ready.
    List<String> startupMessage(Store store, WebServer web);
}
