package onsite.app.study.plan;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.PerPersonCache;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Form;
import onsite.app.platform.registry.CustomExercise;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.schedule.UpcomingInterview;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.Routes;
import onsite.coach.plan.Plan;
import onsite.coach.plan.PlanOutcome;

/// Routes for the Plan page: the interview target, the study plan, and exercises from other sites.
public record PlanPages(AppContext app, PerPersonCache<StudyPlanService> plans, PerPersonCache<TodaysList> lists)
        implements Routes {
    private static final String PATH = "/plan";

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, app.overview((user, context) -> show(user, context, CustomExerciseForm.empty())));
        routes.post(PATH, app.withUser(this::set));
        routes.post(PATH + "/interview", app.withUser(this::planForInterview));
        routes.post(PATH + "/interviews/remove", app.withUser(this::removeInterview));
        routes.get("/plan.ics", app.withUser(this::calendar));
        routes.post("/plan/exercises", RepeatedForms.once(app.withUser(this::add)));
        routes.post("/plan/exercises/{id}/remove", app.withUser(this::remove));
    }

    private void show(UserContext user, Context context, Form adding) {
        show(user, context, InterviewTargetForm.of(user.target(), plans.of(user)), adding);
    }

    private void show(UserContext user, Context context, InterviewTargetForm form, Form adding) {
        Optional<StoredInterviewTarget> target = user.target();
        List<CustomExercise> own = user.journal().entries(CustomExercise.KIND).current().stream()
                .map(JournalEntry::body)
                .toList();
        var view = new PlanView(
                form,
                adding,
                target.map(lists.of(user)::plan),
                lists.of(user).checklist(),
                plans.of(user).exercises(),
                own,
                plans.of(user).topics(),
                target.map(plans.of(user)::interviews).orElse(List.of()),
                user.interviews().unplanned(),
                lists.of(user).fixed(),
                plans.of(user).reasons(target, user.journal()),
                target.flatMap(plans.of(user)::progress));
        app.templates().show(context, "study/plan/plan", "Plan", Section.TODAY, view);
    }

    private void refuse(
            UserContext user,
            Context context,
            InterviewTargetForm form,
            InterviewTargetInput.InvalidTargetException why) {
        form.fields().accept(why.field(), why.reading());
        context.status(HttpStatus.UNPROCESSABLE_CONTENT);
        show(user, context, form, CustomExerciseForm.empty());
    }

    private void set(UserContext user, Context context) {
        try {
            save(user, context, plans.of(user).replace(InterviewTargetForm.words(context), user.target()));
        } catch (InterviewTargetInput.InvalidTargetException e) {
            refuse(user, context, InterviewTargetForm.typed(context, plans.of(user)), e);
        }
    }

    private void save(UserContext user, Context context, StoredInterviewTarget target) {
        user.interviews().writer().save(plans.of(user).checked(target));
        context.redirect(PATH, HttpStatus.SEE_OTHER);
    }

    /// Adds an application's interviews to the plan. Without one, sends the candidate to onboarding.
    private void planForInterview(UserContext user, Context context) {
        Optional<String> id = Optional.of(FormParams.text(context, "application", 40));
        UpcomingInterview interview = user.interviews().ahead().stream()
                .filter(each -> each.application().equals(id)
                        && each.date().isAfter(plans.of(user).today()))
                .findFirst()
                .orElseThrow(() -> Refusals.conflict(
                        "No interview", "This application has no interview ahead. Enter its date first."));
        user.interviews().writer().include(id.get());
        context.redirect(user.target().isPresent() ? PATH : OnboardingPages.address(interview), HttpStatus.SEE_OTHER);
    }

    /// Keeps the last interview: a plan needs one. Of two on one day, it removes the one that has no page.
    private void removeInterview(UserContext user, Context context) {
        LocalDate today = plans.of(user).today();
        StoredInterviewTarget before = target(user);
        before.from(today).stream()
                .filter(each -> each.date().toString().equals(FormParams.field(context, "date")))
                .min(Comparator.comparing(StoredInterviewTarget.Interview::isAppointment))
                .flatMap(each -> before.without(each, today, app.now()))
                .ifPresent(user.interviews().writer()::save);
        context.redirect(PATH, HttpStatus.SEE_OTHER);
    }

    private static StoredInterviewTarget target(UserContext user) {
        return user.target()
                .orElseThrow(() ->
                        Refusals.notFound("No plan yet", "You don't have a plan yet. Make one on the Plan page."));
    }

    private void calendar(UserContext user, Context context) {
        StoredInterviewTarget target = target(user);
        switch (lists.of(user).plan(target)) {
            case PlanOutcome.Refused(String sentence) -> throw Refusals.conflict("No plan", sentence);
            case Plan plan ->
                context.contentType("text/calendar; charset=utf-8")
                        .header("Content-Disposition", "attachment; filename=onsite.ics")
                        .result(PlanCalendar.of(plan, target, user.journal(), plans.of(user)));
        }
    }

    private void add(UserContext user, Context context) {
        CustomExerciseForm form = CustomExerciseForm.typed(context);
        String id = app.newId().text();
        Optional<CustomExercise> exercise =
                form.exercise(id, plans.of(user).topics().keySet(), app.now());
        if (exercise.isEmpty()) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            show(user, context, form);
            return;
        }
        user.journal()
                .entries(CustomExercise.KIND)
                .put(id, exercise.get(), exercise.get().at());
        context.redirect(PATH + "#own", HttpStatus.SEE_OTHER);
    }

    private void remove(UserContext user, Context context) {
        user.journal().entries(CustomExercise.KIND).remove(context.pathParam("id"), app.now());
        context.redirect(PATH + "#own", HttpStatus.SEE_OTHER);
    }
}
