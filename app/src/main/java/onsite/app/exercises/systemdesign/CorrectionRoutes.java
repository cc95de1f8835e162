package onsite.app.exercises.systemdesign;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.lifecycle.Session;
import onsite.app.platform.lifecycle.SessionRunner;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.exercise.KebabCaseEnum;
import onsite.systemdesign.routes.Decision;
import onsite.systemdesign.routes.Evidence;
import onsite.systemdesign.routes.RouteStep;
import onsite.systemdesign.routes.UnderstoodDesign;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignSession;
import onsite.systemdesign.session.ReadBack;

/// Routes with which the candidate answers open questions, and corrects how the simulator reads their design.
final class CorrectionRoutes {
    private static final int FIELD_MAX = 200;
    private static final int STEPS_MAX = 60;

    void addTo(RoutesConfig routes, SessionRunner<DesignEvent, DesignSession> runner) {
        runner.post(routes, "/settle", CorrectionRoutes::settle);
        runner.post(routes, "/walk", CorrectionRoutes::walk);
    }

    private static void settle(Context context, Session<DesignEvent, DesignSession> session) {
        Decision decision = session.state()
                .review()
                .answer(
                        FormParams.text(context, "id", FIELD_MAX),
                        FormParams.text(context, "value", FIELD_MAX),
                        Evidence.ENTERED)
                .orElseThrow(
                        () -> Refusals.invalid(
                                "Not noted",
                                "That doesn't answer the question, or your drawing has changed. Enter one number, or pick one of the choices."));
        correct(session, new DesignEvent.Settle(decision));
    }

    /// Each step has the fields `from`, `to` and `does`. `reply` counts the steps that the client waits for.
    private static void walk(Context context, Session<DesignEvent, DesignSession> session) {
        UnderstoodDesign design = session.state()
                .design()
                .understood()
                .orElseThrow(() -> Refusals.invalid(
                        "Nothing to walk through", "Draw your design first, and fix any errors that the board shows."));
        String request = FormParams.text(context, "request", FIELD_MAX);
        List<String> from = context.formParams("from");
        List<String> to = context.formParams("to");
        List<String> does = context.formParams("does");
        String reply = FormParams.field(context, "reply");
        if (!design.routes().containsKey(request)
                || from.size() != to.size()
                || does.size() != to.size()
                || to.size() > STEPS_MAX) {
            throw Refusals.invalid("No such route", "Reload the page, and walk through the request again.");
        }
        int awaited = reply.matches("\\d{1,3}") ? Integer.parseInt(reply) : to.size();
        List<RouteStep> steps = new ArrayList<>();
        for (int i = 0; i < to.size(); i++) {
            Optional<RouteStep.Action> action = KebabCaseEnum.of(RouteStep.Action.class, does.get(i));
            if (action.isPresent() && !to.get(i).isBlank()) {
                steps.add(action.get().step(from.get(i), to.get(i), i < awaited));
            }
        }
        design.objection(steps).ifPresent(sentence -> {
            throw Refusals.invalid("Not noted", sentence);
        });
        correct(session, new DesignEvent.Walk(new DesignEvent.Route(request, steps)));
    }

    private static void correct(Session<DesignEvent, DesignSession> session, DesignEvent correction) {
        List<DesignEvent> events = new ArrayList<>(List.of(correction));
        ReadBack review = session.after(events).review();
        if (review.pending().isPresent() && review.differsFrom(session.state())) {
            events.add(DesignEvent.Talk.unprompted(review.resume(session.state())));
        }
        session.appendAll(events);
    }
}
