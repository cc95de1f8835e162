package onsite.app.group.people;

/// One mention of a person on a roster.
///
/// @param line from 1
/// @param identity tells namesakes without an email from a repeated row, such as by their logins
record RosterEntry(int line, Invitee person, String identity) {}
