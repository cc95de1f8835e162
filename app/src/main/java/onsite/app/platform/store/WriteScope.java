package onsite.app.platform.store;

/// The rows that a transaction may change. Transactions in the same scope run one at a time, across all servers.
///
/// A [PersonId] covers that person's journal, drafts, submissions, judgements and jobs, and the shared rounds in which
/// they're the candidate.
public sealed interface WriteScope permits PersonId, GroupScope {}
