package onsite.app.platform.schedule;

import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import onsite.app.platform.schedule.StoredInterviewTarget.Details;
import onsite.app.platform.schedule.StoredInterviewTarget.Interview;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.SingleEntryCache;
import onsite.app.platform.store.StoreException;
import onsite.career.application.ApplicationBoard;
import onsite.career.application.Appointment;
import onsite.career.application.TrackedApplication;
import onsite.coach.memory.StudyDay;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Round;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One person's interviews: the dates of their open applications, and the goals of their plan. Thread-safe.
public final class InterviewSchedule {

    private static final Logger log = LoggerFactory.getLogger(InterviewSchedule.class);

    private final Journal journal;
    private final CompanyProfiles profiles;
    private final ZoneId zone;
    private final InstantSource clock;
    private final SingleEntryCache<Optional<StoredInterviewTarget>> target = new SingleEntryCache<>();

    public InterviewSchedule(CompanyProfiles profiles, ZoneId zone, InstantSource clock) {
        this.journal = profiles.journal();
        this.profiles = profiles;
        this.zone = zone;
        this.clock = clock;
    }

    public CompanyProfiles profiles() {
        return profiles;
    }

    public ScheduleWriter writer() {
        return new ScheduleWriter(this, zone, clock.instant());
    }

    private LocalDate today() {
        return StudyDay.of(clock.instant(), zone);
    }

    private ApplicationBoard board() {
        return new ApplicationStore(journal).board(zone, LocalDate.ofInstant(clock.instant(), zone));
    }

    /// The plan's settings with every interview, starting with the next one; empty without a plan.
    public Optional<StoredInterviewTarget> target() {
        Optional<StoredInterviewTarget> stored = stored();
        if (stored.isEmpty()) {
            return stored;
        }
        ApplicationBoard board = board();
        LocalDate today = today();
        return target.get(
                List.of(stored, SingleEntryCache.identity(board), today),
                () -> Optional.of(merge(stored.get(), board, today)));
    }

    /// Every version of the plan that was saved, oldest first.
    public List<JournalEntry<StoredInterviewTarget>> versions() {
        var targets = journal.entries(StoredInterviewTarget.KIND);
        return targets.cached("versions", () -> targets.all(""));
    }

    /// An older plan can also arrive in an export, so this looks for one every time.
    private Optional<StoredInterviewTarget> stored() {
        Optional<StoredInterviewTarget> stored =
                journal.entries(StoredInterviewTarget.KIND).only();
        if (stored.filter(plan -> plan.from(today()).stream()
                        .anyMatch(each -> each.details().isEmpty()))
                .isEmpty()) {
            return stored;
        }
        try {
            writer().migrate();
        } catch (StoreException e) { // the next call tries again
            log.warn("the plan's interviews have no pages yet: {}", e.getMessage());
        }
        return journal.entries(StoredInterviewTarget.KIND).only();
    }

    private StoredInterviewTarget merge(StoredInterviewTarget stored, ApplicationBoard board, LocalDate today) {
        List<Interview> appointments = appointments(board)
                .filter(each -> !each.date().isBefore(stored.startedOn())
                        && !stored.unplanned().contains(each.key()))
                .toList();
        Stream<Interview> goals = stored.all()
                .filter(each -> !each.isAppointment() && !isSuperseded(each, stored.startedOn(), appointments, board));
        List<Interview> all = Stream.concat(appointments.stream(), goals)
                .sorted(Comparator.comparing(Interview::date))
                .toList();
        Instant at = board.all().stream()
                .flatMap(each -> each.replannedAt().stream())
                .reduce(stored.at(), BinaryOperator.maxBy(Comparator.naturalOrder()));
        if (all.isEmpty()) { // its interviews were canceled, so the plan is over
            LocalDate over = stored.date().isBefore(today) ? stored.date() : today.minusDays(1);
            return stored.with(
                    new Interview(Optional.empty(), over, Optional.empty(), stored.details()),
                    Stream.of(),
                    stored.startedOn(),
                    at);
        }
        Interview next = all.stream()
                .filter(each -> !each.date().isBefore(today))
                .findFirst()
                .orElse(all.getLast());
        return stored.with(next, all.stream(), startedOn(stored, all, board), at);
    }

    /// A goal gives way to the real date, once there is one.
    private static boolean isSuperseded(
            Interview goal, LocalDate since, List<Interview> appointments, ApplicationBoard board) {
        if (goal.application().isPresent()) {
            return find(board, goal)
                    .filter(each -> each.now().isOpen() && !each.hasHadDate(goal.phase(), since))
                    .isEmpty();
        }
        return appointments.stream()
                .anyMatch(each -> each.date().equals(goal.date())
                        && (goal.company().isEmpty() || goal.company().equals(each.company())));
    }

    /// The plan starts over with an interview that was entered after all earlier ones had passed.
    private static LocalDate startedOn(StoredInterviewTarget stored, List<Interview> all, ApplicationBoard board) {
        LocalDate start = stored.startedOn();
        LocalDate previous = stored.date();
        for (Interview each : all) {
            Optional<LocalDate> entered =
                    find(board, each).filter(_ -> each.isAppointment()).map(TrackedApplication::scheduledSince);
            if (entered.filter(previous::isBefore).isPresent()) {
                start = entered.get();
            }
            previous = each.date().isAfter(previous) ? each.date() : previous;
        }
        return start;
    }

    private static Optional<TrackedApplication> find(ApplicationBoard board, Interview interview) {
        List<TrackedApplication> among = interview.isAppointment() ? board.scheduled() : board.all();
        return interview
                .application()
                .flatMap(id ->
                        among.stream().filter(each -> each.id().equals(id)).findFirst());
    }

    /// Several rounds on one day are one interview.
    Stream<Interview> appointments(ApplicationBoard board) {
        List<Interview> all = new ArrayList<>();
        for (TrackedApplication each : board.scheduled()) {
            Set<LocalDate> days = new HashSet<>();
            for (Appointment date : each.now().dates(Appointment.Kind.INTERVIEW).toList()) {
                if (days.add(date.date())) {
                    all.add(new Interview(
                            Optional.of(profiles.slug(each.company())),
                            date.date(),
                            Optional.of(each.originalDate(date)).filter(first -> !first.equals(date.date())),
                            Optional.of(new Details(
                                    Optional.of(each.id()), each.now().phaseOf(date), false))));
                }
            }
        }
        return all.stream().sorted(Comparator.comparing(Interview::date));
    }

    /// The interviews from today on, in order, whether or not a plan has them.
    public List<UpcomingInterview> ahead() {
        LocalDate today = today();
        Stream<Interview> goals =
                target().stream().flatMap(StoredInterviewTarget::all).filter(each -> !each.isAppointment());
        return Stream.concat(appointments(board()), goals)
                .filter(each -> !each.date().isBefore(today))
                .sorted(Comparator.comparing(Interview::date))
                .map(this::resolve)
                .toList();
    }

    /// The interviews after today that the plan doesn't have: all of them without a plan, and otherwise only those
    /// that a plan of version 1 left out.
    public List<UpcomingInterview> unplanned() {
        Optional<List<String>> keys = target().map(StoredInterviewTarget::unplanned);
        return appointments(board())
                .filter(each -> each.date().isAfter(today())
                        && keys.map(all -> all.contains(each.key())).orElse(true))
                .map(this::resolve)
                .toList();
    }

    /// The rounds of all interviews ahead, in order; empty if there's none.
    public List<Round> rounds() {
        return ahead().stream().flatMap(each -> each.rounds().stream()).toList();
    }

    public UpcomingInterview resolve(Interview interview) {
        Optional<Company> whole = find(board(), interview)
                .map(each -> profiles.of(each.now()))
                .or(() -> interview.company().flatMap(this::company));
        Optional<Company> company =
                whole.map(each -> interview.phase().map(each::at).orElse(each));
        return new UpcomingInterview(
                interview.application(), company, interview.phase(), interview.date(), interview.hasDate());
    }

    /// Whether an interview's rounds are the candidate's or the company's own, instead of typical ones.
    public boolean knowsRounds(UpcomingInterview interview) {
        boolean isOwn = board().all().stream()
                .filter(each -> interview.application().equals(Optional.of(each.id())))
                .anyMatch(each -> interview
                        .phase()
                        .filter(each.now().prepared()::hasRounds)
                        .isPresent());
        return isOwn
                || interview
                        .company()
                        .filter(company -> profiles.knowsRounds(company.name(), interview.phase()))
                        .isPresent();
    }

    /// A company with all phases, as the candidate's application there has changed it.
    public Optional<Company> company(Slug slug) {
        Optional<Company> known = profiles.content().company(slug);
        ApplicationBoard board = board();
        Stream<TrackedApplication> others = board.all().reversed().stream()
                .filter(each -> known.isEmpty()
                        || (each.now().isOpen() && each.now().preparation().isPresent()));
        return Stream.concat(board.scheduled().stream(), others)
                .filter(each -> profiles.slug(each.company()).equals(slug))
                .findFirst()
                .map(each -> profiles.of(each.now()))
                .or(() -> known);
    }

    /// The companies of the interviews ahead, then the content's others, each with all phases.
    public List<Company> companies() {
        Stream<Slug> own =
                ahead().stream().flatMap(each -> each.company().stream()).map(Company::slug);
        return Stream.concat(own, profiles.content().companies().keySet().stream())
                .distinct()
                .flatMap(slug -> company(slug).stream())
                .toList();
    }
}
