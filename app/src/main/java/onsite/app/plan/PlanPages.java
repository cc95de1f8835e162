package onsite.app.plan;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import onsite.app.desk.House;
import onsite.app.desk.PerPerson;
import onsite.app.desk.Visit;
import onsite.app.plan.Interviews.Interview;
import onsite.app.practice.NextStep;
import onsite.app.store.Entry;
import onsite.app.store.Kind;
import onsite.app.store.OwnExercise;
import onsite.app.store.StoredTarget;
import onsite.app.store.SubmissionId;
import onsite.app.web.Chrome;
import onsite.app.web.Form;
import onsite.app.web.Forms;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.app.web.Templates;
import onsite.coach.plan.Plan;
import onsite.coach.plan.PlanOutcome;
import onsite.exercise.Slug;

/// Routes for the Plan page: the interview target, the study plan, and exercises from other sites.
public final class PlanPages implements Routes {
    private static final String PATH = "/plan";

    private final House house;
    private final PerPerson<Planning> plans;
    private final PerPerson<TodaysList> lists;
    private final Templates templates;
    private final Clock clock;
    private final RandomGenerator random;

    public PlanPages(House house, PerPerson<Planning> plans, PerPerson<TodaysList> lists) {
        this.house = house;
        this.plans = plans;
        this.lists = lists;
        this.templates = house.templates();
        this.clock = house.clock();
        this.random = house.random();
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, context -> show(house.visit(context), context, OwnExerciseForm.empty()));
        routes.post(PATH, this::set);
        routes.post(PATH + "/interview", this::planForInterview);
        routes.get("/plan.ics", this::calendar);
        routes.post("/plan/exercises", this::add);
        routes.post("/plan/exercises/{id}/remove", this::remove);
    }

    private TargetForm stored(Visit visit) {
        return TargetForm.of(visit.journal().entries(Kind.TARGET).only(), plans.of(visit));
    }

    private void show(Visit visit, Context context, Form adding) {
        show(visit, context, stored(visit), adding);
    }

    private void show(Visit visit, Context context, TargetForm form, Form adding) {
        Optional<StoredTarget> target = visit.journal().entries(Kind.TARGET).only();
        List<OwnExercise> own = visit.journal().entries(Kind.OWN_EXERCISE).current().stream()
                .map(Entry::body)
                .toList();
        var view = new PlanView(
                form,
                adding,
                visit.next().now().filter(NextStep::listed),
                target.map(there -> plans.of(visit).plan(there)),
                lists.of(visit).open().toList(),
                plans.of(visit).exercises(),
                own,
                plans.of(visit).topics(),
                interviews(visit).notice(target),
                lists.of(visit).fixed(),
                plans.of(visit).reasons(target),
                target.flatMap(plans.of(visit)::progress));
        templates.show(context, "plan/plan", "Plan", Chrome.Section.TODAY, view);
    }

    private void refuse(Visit visit, Context context, TargetForm form, TargetWords.UnclearException why) {
        form.fields().accept(why.field(), why.reading());
        context.status(HttpStatus.UNPROCESSABLE_CONTENT);
        show(visit, context, form, OwnExerciseForm.empty());
    }

    private void set(Context context) {
        Visit visit = house.visit(context);
        try {
            // The form is complete: an empty field means no days off, not "keep the previous value".
            StoredTarget read = plans.of(visit).read(TargetForm.words(context), Optional.empty());
            save(
                    visit,
                    context,
                    visit.journal()
                            .entries(Kind.TARGET)
                            .only()
                            .map(before ->
                                    read.replacing(before, plans.of(visit).today()))
                            .orElse(read));
        } catch (TargetWords.UnclearException e) {
            refuse(visit, context, TargetForm.typed(context, plans.of(visit)), e);
        }
    }

    private void save(Visit visit, Context context, StoredTarget target) {
        visit.journal().entries(Kind.TARGET).put(plans.of(visit).checked(target), target.at());
        context.redirect(PATH, HttpStatus.SEE_OTHER);
    }

    /// Sets the target's date and company from an application's interview. Without a plan, sends the candidate to
    /// onboarding first.
    private void planForInterview(Context context) {
        Visit visit = house.visit(context);
        String id = Forms.text(context, "application", 40);
        Interview interview = interviews(visit).all().stream()
                .filter(each -> each.application().equals(id))
                .findFirst()
                .orElseThrow(() -> new Refusal(
                        409, "No interview", "This application has no interview ahead. Enter its date" + " first."));
        Optional<StoredTarget> before = visit.journal().entries(Kind.TARGET).only();
        if (before.isEmpty()) {
            context.redirect(
                    "/welcome?company=" + interview.slug().map(Slug::text).orElse("") + "&date=" + interview.date(),
                    HttpStatus.SEE_OTHER);
            return;
        }
        StoredTarget target = interview.target(before.get(), plans.of(visit).today(), clock.instant());
        try {
            save(visit, context, target);
        } catch (TargetWords.UnclearException e) {
            refuse(visit, context, TargetForm.of(Optional.of(target), plans.of(visit)), e);
        }
    }

    private void calendar(Context context) {
        Visit visit = house.visit(context);
        StoredTarget target = visit.journal()
                .entries(Kind.TARGET)
                .only()
                .orElseThrow(
                        () -> new Refusal(404, "No plan yet", "You don't have a plan yet. Make one on the Plan page."));
        switch (plans.of(visit).plan(target)) {
            case PlanOutcome.Refused(String sentence) -> throw new Refusal(409, "No plan", sentence);
            case Plan plan ->
                context.contentType("text/calendar; charset=utf-8")
                        .header("Content-Disposition", "attachment; filename=onsite.ics")
                        .result(PlanCalendar.of(plan, target, visit.journal(), plans.of(visit)));
        }
    }

    private void add(Context context) {
        Visit visit = house.visit(context);
        OwnExerciseForm form = OwnExerciseForm.typed(context);
        String id = SubmissionId.next(clock.instant(), random).text();
        Optional<OwnExercise> exercise =
                form.exercise(id, plans.of(visit).topics().keySet(), clock.instant());
        if (exercise.isEmpty()) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            show(visit, context, form);
            return;
        }
        visit.journal()
                .entries(Kind.OWN_EXERCISE)
                .put(id, exercise.get(), exercise.get().at());
        context.redirect(PATH + "#own", HttpStatus.SEE_OTHER);
    }

    private void remove(Context context) {
        Visit visit = house.visit(context);
        visit.journal().entries(Kind.OWN_EXERCISE).remove(context.pathParam("id"), clock.instant());
        context.redirect(PATH + "#own", HttpStatus.SEE_OTHER);
    }

    private Interviews interviews(Visit visit) {
        return new Interviews(visit.journal(), house.zone(), plans.of(visit));
    }
}
