package onsite.migrations.designs;

/// A follow-up question.
///
/// @param topic the id of a criterion
record Probe(String topic, String question) {}
