package onsite.app.exercises.incident;

import onsite.incident.shift.OnCallShift;

/// The view model of `cause.jte`, where the candidate names the root cause.
///
/// @param notice why the shift ended
public record RootCauseView(OnCallShift shift, String address, String notice) {}
