package onsite.app.platform.schedule;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import onsite.app.platform.schedule.StoredInterviewTarget.Details;
import onsite.app.platform.schedule.StoredInterviewTarget.Interview;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.SubmissionId;
import onsite.career.application.Application;
import onsite.career.application.ApplicationBoard;
import onsite.career.application.ApplicationStage;
import onsite.career.application.Appointment;
import onsite.career.application.TrackedApplication;
import onsite.coach.memory.StudyDay;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.LoopPhase;

/// Saves a plan: a company's date goes into its application, and only the rest into the plan's own entry.
public final class ScheduleWriter {

    private final InterviewSchedule schedule;
    private final Journal journal;
    private final ZoneId zone;
    private final Instant now;
    private final LocalDate today;

    ScheduleWriter(InterviewSchedule schedule, ZoneId zone, Instant now) {
        this.schedule = schedule;
        this.journal = schedule.profiles().journal();
        this.zone = zone;
        this.now = now;
        this.today = StudyDay.of(now, zone);
    }

    /// Whether it's ahead, and nobody has decided yet who keeps its date.
    private boolean isUnsettled(Interview interview) {
        return interview.company().isPresent()
                && interview.details().isEmpty()
                && !interview.date().isBefore(today);
    }

    /// Gives each company in an older plan an application. Its id and time follow from the plan, so two computers
    /// with the same plan make the same one.
    void migrate() {
        journal.inTransaction(() -> journal.entries(StoredInterviewTarget.KIND)
                .only()
                .ifPresent(old -> {
                    List<Assignment> assigned = new AssignmentStore(journal.store()).dueSince(today, journal.person());
                    List<Interview> settled = old.all()
                            .map(each -> isAssigned(each, assigned) ? each.with(Details.GOAL) : each)
                            .map(each -> isUnsettled(each) ? settle(each, old.at()) : each)
                            .toList();
                    // An upgrade doesn't change what somebody's plan is for.
                    Set<String> planned = settled.stream().map(Interview::key).collect(Collectors.toSet());
                    List<String> unplanned = schedule.appointments(
                                    new ApplicationBoard(new ApplicationStore(journal).all(zone), today))
                            .map(Interview::key)
                            .filter(key -> !planned.contains(key))
                            .toList();
                    store(old, settled, unplanned);
                }));
    }

    private static boolean isAssigned(Interview interview, List<Assignment> assigned) {
        return assigned.stream()
                .anyMatch(each -> each.due().equals(interview.date())
                        && each.task() instanceof Assignment.Plan plan
                        && plan.company().equals(interview.company()));
    }

    /// Saves a changed [InterviewSchedule#target]. An interview that it no longer has leaves its application, too.
    public void save(StoredInterviewTarget target) {
        List<Interview> before = schedule.target().map(old -> old.from(today)).orElse(List.of());
        List<Interview> after = target.from(today).isEmpty() ? List.of(target.interview()) : target.from(today);
        List<Interview> dropped = new ArrayList<>(before);
        dropped.removeIf(old -> !old.isAppointment() || after.contains(old));
        journal.inTransaction(() -> {
            List<Interview> settled = new ArrayList<>();
            for (Interview each : after) {
                Optional<Interview> moved = dropped.stream()
                        .filter(old -> isUnsettled(each) && old.company().equals(each.company()))
                        .findFirst();
                moved.ifPresent(dropped::remove);
                settled.add(moved.map(old -> move(old, each.date()))
                        .orElseGet(() -> isUnsettled(each) ? settle(each, now) : each));
            }
            dropped.forEach(this::cancel);
            store(target, settled, unplannedBesides(settled));
        });
    }

    /// Adds an application's interviews to a plan that had left them out.
    public void include(String application) {
        journal.entries(StoredInterviewTarget.KIND)
                .only()
                .filter(plan -> plan.unplanned().stream().anyMatch(key -> key.startsWith(application + "/")))
                .ifPresent(plan -> {
                    List<String> rest = plan.unplanned().stream()
                            .filter(key -> !key.startsWith(application + "/"))
                            .toList();
                    journal.entries(StoredInterviewTarget.KIND).put(plan.leavingOut(rest, now), now);
                });
    }

    private List<String> unplannedBesides(List<Interview> planned) {
        List<String> keys = new ArrayList<>(journal.entries(StoredInterviewTarget.KIND)
                .only()
                .map(StoredInterviewTarget::unplanned)
                .orElse(List.of()));
        planned.forEach(each -> keys.remove(each.key()));
        return keys;
    }

    /// Adds an interview to its company's open application, or to a new one. It replaces a goal that has the same
    /// company,
    /// or none, unless a teacher assigned that.
    ///
    /// @param settings for the plan, with the date of the interview
    /// @param name of any company; empty for no particular one
    /// @param isConfirmed false if the date is only something to plan toward
    public void add(StoredInterviewTarget settings, String name, Optional<LoopPhase> phase, boolean isConfirmed) {
        Optional<Company> company =
                Optional.of(name).filter(text -> !text.isBlank()).map(schedule.profiles()::original);
        Optional<Slug> slug = company.map(Company::slug);
        LocalDate date = settings.date();
        List<Assignment> assigned = new AssignmentStore(journal.store()).dueSince(today, journal.person());
        Optional<StoredInterviewTarget> running =
                schedule.target().filter(old -> !old.from(today).isEmpty());
        List<Interview> all = running.stream()
                .flatMap(old -> old.from(today).stream())
                .filter(each -> each.isAppointment()
                        || isAssigned(each, assigned)
                        || (each.company().isPresent() && !each.company().equals(slug)))
                .collect(Collectors.toCollection(ArrayList::new));
        LocalDate start = running.filter(_ -> !all.isEmpty())
                .map(StoredInterviewTarget::startedOn)
                .orElse(settings.startedOn());
        journal.inTransaction(() -> {
            Optional<String> application = company.filter(each -> !each.isKind())
                    .map(each -> put(
                            each, date, now, state -> isConfirmed ? state.withInterview(date, phase, today) : state));
            var details = new Details(
                    application,
                    phase,
                    application.isEmpty() || !isConfirmed,
                    Optional.of(date).filter(_ -> !isConfirmed));
            all.add(new Interview(slug, date, Optional.empty(), Optional.of(details)));
            all.sort(Comparator.comparing(Interview::date));
            store(settings.with(all.getFirst(), all.stream(), start, now), all, unplannedBesides(all));
        });
    }

    private Interview settle(Interview interview, Instant at) {
        Optional<Company> company =
                interview.company().flatMap(schedule::company).filter(each -> !each.isKind());
        if (company.isEmpty()) {
            return interview.with(Details.GOAL);
        }
        LocalDate first = interview.originalDate();
        boolean isKnown = open(company.get(), interview.date())
                .filter(each -> each.now()
                        .dates(Appointment.Kind.INTERVIEW)
                        .anyMatch(date -> date.date().equals(interview.date())))
                .isPresent();
        // Calendars know the interview by its first date, so the application starts with that one.
        String id = put(
                company.get(),
                first,
                at,
                state -> isKnown ? state : state.withInterview(first, Optional.empty(), today));
        var details = new Details(Optional.of(id), Optional.empty(), false);
        if (!isKnown) {
            change(id, at, state -> rescheduled(state, first, interview.date()));
        }
        return interview.with(details);
    }

    /// Among several, the one that has an interview on that day, or else any date.
    private Optional<TrackedApplication> open(Company company, LocalDate day) {
        return new ApplicationStore(journal)
                .all(zone).reversed().stream()
                        .filter(each ->
                                each.now().isOpen() && each.now().stage().compareTo(ApplicationStage.OFFER) < 0)
                        .filter(each -> schedule.profiles().slug(each.company()).equals(company.slug()))
                        .min(Comparator.comparing((TrackedApplication each) ->
                                        each.now().dates().stream().noneMatch(date -> date.isInterviewOn(day)))
                                .thenComparing(each -> each.now().dates().isEmpty()));
    }

    /// @return the id of the application
    private String put(Company company, LocalDate date, Instant at, UnaryOperator<Application> edit) {
        Optional<TrackedApplication> existing = open(company, date);
        if (existing.isPresent()) {
            change(existing.get().id(), at, edit);
            return existing.get().id();
        }
        // An erased or removed application's id must not come back, so the revision is a part of the seed.
        long seed = Objects.hash(company.slug().text(), date.toString(), new ApplicationStore(journal).revision());
        SubmissionId id = SubmissionId.next(at, new SplittableRandom(seed));
        new ApplicationStore(journal).begin(id, edit.apply(Application.to(company.name(), "")), Optional.empty(), at);
        return id.text();
    }

    private Optional<TrackedApplication> find(String id) {
        return new ApplicationStore(journal)
                .all(zone).stream().filter(each -> each.id().equals(id)).findFirst();
    }

    private void change(String id, Instant at, UnaryOperator<Application> edit) {
        find(id).map(TrackedApplication::now).ifPresent(before -> {
            Application after = edit.apply(before);
            if (!after.equals(before)) {
                new ApplicationStore(journal).add(new SubmissionId(id), after, Optional.empty(), at);
            }
        });
    }

    private Interview move(Interview old, LocalDate to) {
        change(old.application().orElseThrow(), now, state -> rescheduled(state, old.date(), to));
        return new Interview(old.company(), to, old.firstDate(), old.details());
    }

    private static Application rescheduled(Application state, LocalDate from, LocalDate to) {
        return state.with(state.dates().stream()
                .map(each -> each.isInterviewOn(from) ? each.on(to) : each)
                .toList());
    }

    /// An application that never held anything but this date goes with it.
    private void cancel(Interview interview) {
        find(interview.application().orElseThrow()).ifPresent(application -> {
            Application state = application.now();
            Application after = state.with(state.dates().stream()
                    .filter(each -> !each.isInterviewOn(interview.date()))
                    .toList());
            var id = new SubmissionId(application.id());
            if (application.changes().size() == 1
                    && after.equals(Application.to(state.company(), "").at(state.stage()))) {
                new ApplicationStore(journal)
                        .undo(id, application.changes().getFirst().at(), now);
            } else {
                new ApplicationStore(journal).add(id, after, Optional.empty(), now);
            }
        });
    }

    /// A plan needs a date, so without a goal it keeps that of its last interview. It leaves out the company, which
    /// would outlive an erased application.
    private void store(StoredInterviewTarget target, List<Interview> settled, List<String> unplanned) {
        List<Interview> goals = settled.stream()
                .filter(each -> !each.isAppointment())
                .map(each -> each.with(each.details().orElse(Details.GOAL)))
                .toList();
        Interview last = settled.getLast();
        var end = new Interview(
                Optional.empty(),
                last.date(),
                Optional.empty(),
                Optional.of(new Details(Optional.empty(), Optional.empty(), false)));
        journal.entries(StoredInterviewTarget.KIND)
                .put(
                        target.with(
                                        goals.isEmpty() ? end : goals.getFirst(),
                                        goals.stream(),
                                        target.startedOn(),
                                        target.at())
                                .leavingOut(unplanned, target.at()),
                        now);
    }
}
