package onsite.incident.drill;

import onsite.exercise.KebabCaseEnum;

/// An action's effect on the incident.
public enum ActionEffect implements KebabCaseEnum {
    /// Customers recover, and the root cause is gone.
    FIXES,
    /// Mitigates: the alert stays quiet, but the root cause remains.
    HELPS,
    /// Helps for a while, then the incident recurs.
    RETURNS,
    NOTHING,
    /// More customers suffer than before, at least for a while.
    HURTS
}
