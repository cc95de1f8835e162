package onsite.incident.drill;

import onsite.exercise.KebabCaseEnum;

/// A shop-wide feature flag.
public enum FeatureFlag implements KebabCaseEnum {
    RATINGS("Category pages show each tea's star rating."),
    SUGGESTIONS("Customers who are signed in get suggestions from a partner."),
    RECENTLY_VIEWED("Category pages show what a visitor looked at before."),
    STALE_PAGES("Catalog serves an expired page while it builds the new one."),
    SALE("Discounts apply, on the page and at checkout."),
    VERIFICATION("Payments verifies the bank's certificate.");

    private final String meaning;

    FeatureFlag(String meaning) {
        this.meaning = meaning;
    }

    public String meaning() {
        return meaning;
    }

    public boolean isUsuallyOn() {
        return this != STALE_PAGES;
    }
}
