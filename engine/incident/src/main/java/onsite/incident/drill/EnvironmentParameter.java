package onsite.incident.drill;

import onsite.exercise.KebabCaseEnum;

/// A parameter of the shop's environment: traffic, or a third party's behavior. Drills set it, and candidates can't.
public enum EnvironmentParameter implements KebabCaseEnum {
    /// Page views.
    BROWSE("/s", 3, 100),
    /// Checkouts.
    BUY("/s", 3, 100),
    /// Searches that all come from one address.
    CRAWLER("/s", 0, 30),
    /// Page views by first-time visitors.
    NEWCOMERS("%", 0, 100),
    /// Baskets with a gift box. Banks take 600 ms longer to check such an amount.
    GIFTS("%", 0, 100),
    /// Baskets with both rare teas, which orders has to reserve at the warehouse.
    PAIRS("%", 0, 100),
    /// Cards that are declined with `insufficient_funds`.
    DECLINED("%", 3, 50),
    /// Cards that are declined with `call_your_bank`.
    REFERRED("%", 0, 50),
    /// Charges for which the bank takes 1.2 seconds longer.
    SLOW_BANK("%", 0, 100),
    /// The bank's latency.
    BANK("ms", 60, 60_000),
    /// The latency of the partner that provides suggestions.
    PARTNER("ms", 20, 60_000);

    private final String unit;
    private final int usual;
    private final int most;

    EnvironmentParameter(String unit, int usual, int most) {
        this.unit = unit;
        this.usual = usual;
        this.most = most;
    }

    public int defaultValue() {
        return usual;
    }

    public int most() {
        return most;
    }

    int parse(String text) {
        return DrillValueParser.number(text, unit, most);
    }
}
