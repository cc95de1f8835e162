package onsite.career.application;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.interview.LoopPhase;

/// The state of one job application.
///
/// @param role such as `Backend Engineer`; may be empty, like all other text except the company
/// @param contact the name of a person, usually the recruiter
/// @param topic what the candidate talked about in the last interview
/// @param next the earliest date that the candidate entered, if any
/// @param later their other dates, in order; empty if there are none
/// @param link URL of the job posting
/// @param preparation empty until the candidate changes the rounds, attaches a list, or reports on an interview
public record Application(
        String company,
        String role,
        ApplicationStage stage,
        ApplicationOutcome outcome,
        String contact,
        String email,
        String topic,
        String notes,
        Optional<Appointment> next,
        Optional<List<Appointment>> later,
        Optional<String> link,
        Optional<Preparation> preparation) {

    public Application {
        List<Appointment> dates = Stream.concat(next.stream(), later.stream().flatMap(List::stream))
                .sorted(Appointment.IN_ORDER)
                .toList();
        next = dates.stream().findFirst();
        later = dates.size() < 2 ? Optional.empty() : Optional.of(dates.subList(1, dates.size()));
        if (link.filter(text -> !isLink(text)).isPresent()) {
            throw new IllegalArgumentException("a link must start with https:// or http://");
        }
    }

    public static boolean isLink(String text) {
        return text.matches("(?i)https?://[^\\s/]+\\.[^\\s/]+(/\\S*)?");
    }

    /// All appointments, earliest first.
    public List<Appointment> dates() {
        if (later.isEmpty()) { // the common case; a page may check thousands of applications
            return next.map(List::of).orElse(List.of());
        }
        return Stream.concat(next.stream(), later.stream().flatMap(List::stream))
                .toList();
    }

    public Stream<Appointment> dates(Appointment.Kind kind) {
        return dates().stream().filter(each -> each.kind() == kind);
    }

    public static Application to(String company, String role) {
        return new Application(
                company,
                role,
                ApplicationStage.APPLIED,
                ApplicationOutcome.OPEN,
                "",
                "",
                "",
                "",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /// Returns a copy at this stage, with no appointments. Also reopens a closed application.
    public Application at(ApplicationStage stage) {
        return with(stage, ApplicationOutcome.OPEN, List.of());
    }

    /// Changes the stage and keeps the upcoming dates that still apply: people often enter an onsite's date before
    /// they change the stage.
    public Application movedTo(ApplicationStage to, LocalDate today) {
        LocalDate first = stage.isAnswered() ? today.plusDays(1) : today;
        return at(to).with(dates().stream()
                .filter(each -> !each.date().isBefore(first)
                        || (each.date().equals(today)
                                && each.phase().isPresent()
                                && each.phase().equals(to.phase())))
                .filter(each -> switch (each.kind()) {
                    case INTERVIEW -> to.compareTo(ApplicationStage.OFFER) < 0;
                    case ANSWER -> to != ApplicationStage.SIGNED;
                    case DECISION, CHECK_IN -> false;
                    case OTHER -> true;
                })
                .toList());
    }

    public Application ended(ApplicationOutcome outcome) {
        return with(stage, outcome, List.of());
    }

    public Application with(List<Appointment> dates) {
        return with(stage, outcome, dates);
    }

    private Application with(ApplicationStage stage, ApplicationOutcome outcome, List<Appointment> dates) {
        return new Application(
                company,
                role,
                stage,
                outcome,
                contact,
                email,
                topic,
                notes,
                Optional.empty(),
                Optional.of(dates),
                link,
                preparation);
    }

    public Application withJob(String otherRole, Optional<String> otherLink) {
        return new Application(
                company, otherRole, stage, outcome, contact, email, topic, notes, next, later, otherLink, preparation);
    }

    public Preparation prepared() {
        return preparation.orElse(Preparation.NONE);
    }

    public Application with(Preparation other) {
        Optional<Preparation> kept = Optional.of(other).filter(each -> !each.equals(Preparation.NONE));
        return new Application(company, role, stage, outcome, contact, email, topic, notes, next, later, link, kept);
    }

    /// The phase that the candidate named, or else the one of the stage; empty if neither tells.
    public Optional<LoopPhase> phaseOf(Appointment interview) {
        return interview.phase().or(stage::phase);
    }

    /// Names the phase of a day's interviews.
    public Application inPhase(LocalDate day, LoopPhase phase) {
        return with(dates().stream()
                .map(each -> each.isInterviewOn(day) ? each.in(Optional.of(phase)) : each)
                .toList());
    }

    /// Adds an interview, unless that day has one.
    public Application withInterview(LocalDate date, Optional<LoopPhase> phase, LocalDate today) {
        Application added = dates().stream().anyMatch(each -> each.isInterviewOn(date))
                ? this
                : with(Stream.concat(dates().stream(), Stream.of(Appointment.interview(date, phase)))
                        .toList());
        return phase.map(known -> added.inPhase(date, known)).orElse(added).caughtUp(today);
    }

    /// Moves an open application to its offer. It keeps the interviews ahead, because only the candidate can call
    /// them off.
    public Application withOffer(LocalDate today) {
        Stream<Appointment> ahead =
                dates(Appointment.Kind.INTERVIEW).filter(each -> each.date().isAfter(today));
        Application moved = movedTo(ApplicationStage.OFFER, today);
        return moved.with(
                withPhases(Stream.concat(moved.dates().stream(), ahead).toList()));
    }

    /// Names the phase of each interview, for when the stage no longer tells it.
    private List<Appointment> withPhases(List<Appointment> dates) {
        return dates.stream()
                .map(each -> each.kind() == Appointment.Kind.INTERVIEW ? each.in(phaseOf(each)) : each)
                .toList();
    }

    /// Moves the stage forward to that of the next interview: whoever has an onsite ahead has passed the screen.
    public Application caughtUp(LocalDate today) {
        ApplicationStage reached = dates(Appointment.Kind.INTERVIEW)
                .filter(each -> !each.date().isBefore(today))
                .findFirst()
                .map(each -> each.phase().map(ApplicationStage::of).orElse(ApplicationStage.APPLIED))
                .orElse(stage);
        if (!isOpen() || reached.compareTo(stage) <= 0) {
            return this;
        }
        return with(reached, outcome, withPhases(dates()));
    }

    public boolean isOpen() {
        return outcome == ApplicationOutcome.OPEN;
    }

    /// Returns the application after the candidate sent this email, without the appointments that the email
    /// settles.
    public Application after(EmailType sent, LocalDate today) {
        return sent == EmailType.DECLINE
                ? ended(stage == ApplicationStage.OFFER ? ApplicationOutcome.DECLINED : ApplicationOutcome.WITHDRAWN)
                : with(dates().stream()
                        .filter(date -> !isDone(date, sent, today))
                        .toList());
    }

    /// Whether the email settles this appointment. Of several interviews today, only the first counts as over.
    private boolean isDone(Appointment each, EmailType sent, LocalDate today) {
        boolean isOver = each.date().isBefore(today) || each.date().equals(today) && next.equals(Optional.of(each));
        return switch (each.kind()) {
            case INTERVIEW, DECISION -> (sent == EmailType.THANKS || sent == EmailType.STATUS) && isOver;
            case ANSWER -> sent == EmailType.ACCEPT;
            case CHECK_IN -> sent == EmailType.STATUS;
            case OTHER -> false;
        };
    }
}
