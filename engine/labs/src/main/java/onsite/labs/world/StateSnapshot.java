package onsite.labs.world;

/// A snapshot of a server's state after a call that the rules [inspect][LabRules#inspects].
///
/// @param fields the values of its object's fields as JSON, one per line, cut off at a depth of about five levels
public record StateSnapshot(int at, String server, String fields, int diskBytes) {}
