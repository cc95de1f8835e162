package onsite.incident.drill;

import java.util.List;
import java.util.Optional;
import onsite.exercise.KebabCaseEnum;

/// A user journey that's tracked for errors and latency.
public enum UserJourney implements KebabCaseEnum {
    BROWSE("page views", "couldn't see a page"),
    BUY("checkouts", "couldn't pay"),
    /// Everybody who has paid expects an email within ten seconds.
    CONFIRMATION("confirmations", "got no confirmation"),
    /// Everybody who has paid compares the bank's charges with the price on the page.
    STATEMENT("charges", "were charged too much"),
    /// The uptime monitor's check, one page load per second. Not customer traffic.
    CHECK("checks", "failed");

    public static final List<UserJourney> OF_CUSTOMERS = List.of(BROWSE, BUY, CONFIRMATION, STATEMENT);

    private final String plural;
    private final String harm;

    UserJourney(String plural, String harm) {
        this.plural = plural;
        this.harm = harm;
    }

    public static Optional<UserJourney> of(String id) {
        return KebabCaseEnum.of(UserJourney.class, id);
    }

    /// Such as `checkouts`.
    public String plural() {
        return plural;
    }

    /// A phrase to follow a number of customers, such as `couldn't pay`.
    public String harm() {
        return harm;
    }
}
