package onsite.app.study.lists;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.practice.ListProgress;
import onsite.app.platform.practice.SolvedElsewhere;
import onsite.app.platform.problemlists.MissingProblem;
import onsite.app.platform.problemlists.ProblemList;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.Routes;
import onsite.exercise.Slug;

/// Ticks a problem that Onsite lacks as solved on another site, and takes that back.
public record TickRoutes(AppContext app) implements Routes {

    @Override
    public void addTo(RoutesConfig routes) {
        routes.post("/lists/{id}/tick", app.withUser(this::tick));
    }

    private void tick(UserContext user, Context context) {
        ProblemList list = list(user, context.pathParam("id"))
                .orElseThrow(() -> Refusals.notFound("No such list", "This list doesn't exist."));
        String untick = FormParams.field(context, "untick");
        String anchor = untick.isEmpty() ? FormParams.field(context, "tick") : untick;
        MissingProblem problem = list.missing().stream()
                .filter(each -> each.anchor().equals(anchor))
                .findFirst()
                .orElseThrow(() -> Refusals.conflict("This list has changed", "Reload the list, and try again."));
        SolvedElsewhere solved = ListProgress.of(list, user.practice()).elsewhere();
        if (untick.isEmpty()) {
            solved.tick(problem, user.journal(), app.now());
        } else {
            solved.untick(problem, user.journal(), app.now());
        }

        context.redirect(problem.addressOn(OrderedListView.back(context).orElse(list.address())), HttpStatus.SEE_OTHER);
    }

    private Optional<ProblemList> list(UserContext user, String id) {
        return Stream.concat(
                        ProblemList.wellKnown(app.content()).stream(), ProblemList.personal(user.journal()).stream())
                .filter(each -> each.id().equals(id))
                .findFirst()
                .or(() -> Optional.of(id)
                        .filter(Slug::isSlug)
                        .flatMap(slug -> user.interviews().company(new Slug(slug)))
                        .flatMap(user.practice()::list));
    }
}
