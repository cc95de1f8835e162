package onsite.career.application;

import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Comparator;
import java.util.Optional;
import onsite.exercise.KebabCaseEnum;

/// A date that the candidate entered for an application.
///
/// @param time empty if unknown or irrelevant
/// @param words a description such as `Coding, 45 min`; may be empty
public record Appointment(Kind kind, LocalDate date, Optional<LocalTime> time, String words) {
    static final Comparator<Appointment> IN_ORDER = Comparator.comparing(Appointment::date)
            .thenComparing(each -> each.time().orElse(LocalTime.MAX));

    /// The type of appointment.
    public enum Kind implements KebabCaseEnum {
        INTERVIEW("Interview"),
        DECISION("They decide"),
        ANSWER("They want my answer"),
        CHECK_IN("I check in"),
        OTHER("Something else");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }
    }
}
