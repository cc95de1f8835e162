package onsite.incident.drill;

/// An action's effect on the incident.
public enum ActionEffect {
    /// Customers recover, and the root cause is gone.
    FIXES,
    /// Mitigates: the alert stays quiet, but the root cause remains.
    HELPS,
    /// Helps for a while, then the incident recurs.
    RETURNS,
    NOTHING,
    /// More customers suffer than before, at least for a while.
    HURTS;

    public String word() {
        return DrillValueParser.of(this);
    }
}
