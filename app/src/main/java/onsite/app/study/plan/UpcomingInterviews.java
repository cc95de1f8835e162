package onsite.app.study.plan;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.StoredInterviewTarget;
import onsite.career.application.ApplicationStage;
import onsite.career.application.Appointment;
import onsite.career.application.DateLabels;
import onsite.career.application.TrackedApplication;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.text.HumanFormat;

/// The upcoming interviews in the candidate's applications.
record UpcomingInterviews(Journal journal, StudyPlanService planning) {

    /// @param application its id
    /// @param slug of the company; empty if the content folder doesn't have it
    record Interview(String application, String company, Optional<Slug> slug, ApplicationStage stage, LocalDate date) {

        /// A study target for this interview.
        ///
        /// @param before the previous target, whose settings and other interviews are kept
        StoredInterviewTarget target(StoredInterviewTarget before, LocalDate today, Instant now) {
            return before.movedTo(new StoredInterviewTarget.Interview(slug, date, Optional.empty()), today, now)
                    .replacing(before, today);
        }

        /// Such as `Google onsite`.
        String name() {
            return company + " " + stage.label().toLowerCase(Locale.ROOT);
        }
    }

    /// A notice about an interview on the Plan page.
    ///
    /// @param application its id, to plan for it; empty if the plan already does
    public record Notice(String text, String application) {}

    /// The interviews after today, earliest first.
    List<Interview> all() {
        return journal.applications().boardForReminders(planning.zone(), planning.date()).scheduled().stream()
                .flatMap(each -> interview(each).stream())
                .sorted(Comparator.comparing(Interview::date))
                .toList();
    }

    private Optional<Interview> interview(TrackedApplication application) {
        return application
                .now()
                .dates(Appointment.Kind.INTERVIEW)
                .map(Appointment::date)
                .filter(date -> date.isAfter(planning.today()))
                .findFirst()
                .map(date -> new Interview(
                        application.id(),
                        application.company(),
                        slug(application.company()),
                        application.now().stage(),
                        date));
    }

    private Optional<Slug> slug(String company) {
        return planning.companies().stream()
                .filter(each -> each.name().equalsIgnoreCase(company.strip()))
                .map(Company::slug)
                .findFirst();
    }

    /// Suggests the next onsite that the plan doesn't cover, or names the interviews that it's for.
    Optional<Notice> notice(Optional<StoredInterviewTarget> target) {
        List<Interview> all = all();
        Predicate<Interview> isPlanned = each -> target.stream()
                .flatMap(there -> there.from(each.date()).stream())
                .anyMatch(there ->
                        there.date().equals(each.date()) && there.company().equals(each.slug()));
        List<String> planned = all.stream()
                .filter(isPlanned)
                .map(each -> "your " + each.name())
                .toList();
        return all.stream()
                .filter(each -> each.stage() == ApplicationStage.ONSITE && !isPlanned.test(each))
                .findFirst()
                .map(each -> new Notice(
                        "Your " + each.name() + " is " + DateLabels.in(each.date(), planning.date()) + ".",
                        each.application()))
                .or(() -> planned.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new Notice("This plan prepares you for " + HumanFormat.list(planned) + ".", "")));
    }
}
