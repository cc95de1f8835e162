package onsite.app.exercises.coding.pasting;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.Optional;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PastedProblem.Work;
import onsite.app.platform.registry.PastedProblems;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;

/// Lets an app's model write a pasted problem. Each response is text that tells the model what to do next.
record AppRoute(MakingJobs jobs) implements Routes {
    @Override
    public void addTo(RoutesConfig routes) {
        routes.post(PastedProblems.FOR_APPS, jobs.app().withUser(this::act), RouteAccess.OWN_COMPUTER);
    }

    private void act(UserContext user, Context context) throws Exception {
        if (!jobs.shared().isolates()) {
            throw Refusals.conflict("No sandbox", ProblemMaker.NO_SANDBOX);
        }
        String id = FormParams.field(context, "id").strip();
        ProblemMaker maker = jobs.maker(
                user,
                id.isEmpty()
                        ? PastedText.add(
                                        user.problems().pasted(),
                                        FormParams.field(context, "question"),
                                        jobs.app().random(),
                                        jobs.app().now())
                                .text()
                        : id);
        if (user.lock().round(ExerciseId.problem(maker.slug())).isPresent()) {
            throw Refusals.conflict("In a mock round", "A mock round is asking this question.");
        }
        String reply = FormParams.field(context, "reply");
        String correction = FormParams.field(context, "correction");
        String answer = FormParams.field(context, "answer");
        if (!reply.isBlank()) {
            maker.accept(reply, false);
        } else if (!correction.isBlank()) {
            maker.correct(correction);
        } else if (answer.equals("confirm")) {
            maker.confirm();
        } else if (answer.equals("retry")) {
            maker.retry();
        } else if (!answer.isBlank()) {
            maker.decide(PastedProblemPages.decision(answer));
        }
        maker.run(Optional.empty(), _ -> {});
        String editor =
                "http://127.0.0.1:" + context.port() + ExerciseRegistry.address(ExerciseId.problem(maker.slug()));
        context.contentType("text/plain; charset=utf-8")
                .result("The question's id is " + maker.slug() + ".\n\n"
                        + maker.stored()
                                .work()
                                .map(work -> next(maker.slug(), work))
                                .orElse("The exercise is ready. Send the candidate to " + editor
                                        + ", and don't show them a solution."));
    }

    private static String next(Slug slug, Work work) {
        return switch (work.step()) {
            case WRITE, SOLVE ->
                "Answer this request, and pass your whole answer as `reply`. Don't show it to the candidate.\n\n"
                        + ModelRequests.of(slug, work);
            case CONFIRM ->
                "Show this to the candidate, and ask whether it's their question. If so, pass the `answer` confirm."
                        + " Otherwise, pass their words as `correction`.\n\n"
                        + StepText.proposal(slug, work);
            case DECIDE ->
                "Ask the candidate which is right, and pass the `answer` first, second or unsure.\n\n"
                        + StepText.conflict(work);
            case STOPPED ->
                "Onsite couldn't create the exercise. Tell the candidate why. If they want to go on, pass the `answer`"
                        + " retry, or a `correction`.\n\n"
                        + StepText.cause(work);
            case CHECK -> "Onsite is still checking. Call this tool again with only the id.";
        };
    }
}
