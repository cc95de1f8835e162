package onsite.career.negotiation;

import onsite.exercise.KebabCaseEnum;

/// The simulated recruiter personas.
///
/// Each has headroom in every pay component, and concedes more of it the better your reasons are.

@SuppressWarnings("ImmutableEnumChecker") // records of numbers
public enum Recruiter implements KebabCaseEnum {
    FOUNDER(
            "Sam",
            "An eager startup founder",
            new Reasons(50, 20, 30, 30),
            new HeadroomRange(3, 8, 20, 40, 0, 5),
            new Temper(4, 1, 30, false)),
    PATIENT(
            "Maya",
            "A patient recruiter at a large company",
            new Reasons(30, 40, 50, 30),
            new HeadroomRange(5, 10, 10, 25, 5, 15),
            new Temper(5, 1, 50, true)),
    POLICY(
            "Ingrid",
            "A recruiter who goes by the book",
            new Reasons(0, 60, 60, 40),
            new HeadroomRange(0, 3, 5, 15, 10, 20),
            new Temper(4, 1, 80, true)),
    PUSHY(
            "Rick",
            "A recruiter who rushes you",
            new Reasons(0, 50, 60, 50),
            new HeadroomRange(5, 12, 10, 20, 5, 10),
            new Temper(3, 2, 40, false));

    /// The percentage of the headroom that each reason unlocks. The sum is capped at 100.
    ///
    /// @param none you just ask
    /// @param data you cite market data
    /// @param rival you have another offer
    /// @param best you ask whether this is the best offer
    record Reasons(int none, int data, int rival, int best) {}

    /// The range of the headroom in each component, in percent of the opening amount; for the sign-on, in percent
    /// of the base.
    record HeadroomRange(int baseMin, int baseMax, int stockMin, int stockMax, int signOnMin, int signOnMax) {}

    /// @param patience how many requests can fail before the offer is final
    /// @param extendsAt which request for more time is granted
    /// @param checksPercent how often they want to see another company's offer letter
    /// @param sharesRange whether they reveal the maximum base
    record Temper(int patience, int extendsAt, int checksPercent, boolean sharesRange) {}

    private final String person;
    private final String title;
    private final Reasons reasons;
    private final HeadroomRange room;
    private final Temper temper;

    Recruiter(String person, String title, Reasons reasons, HeadroomRange room, Temper temper) {
        this.person = person;
        this.title = title;
        this.reasons = reasons;
        this.room = room;
        this.temper = temper;
    }

    public String person() {
        return person;
    }

    public String title() {
        return title;
    }

    Reasons reasons() {
        return reasons;
    }

    HeadroomRange room() {
        return room;
    }

    Temper temper() {
        return temper;
    }
}
