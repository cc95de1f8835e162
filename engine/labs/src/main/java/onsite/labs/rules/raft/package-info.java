/// The `raft` lab. Start with [RaftRules]. [RaftStoryGenerator] scripts elections while a run goes on, and
/// [RaftSafetyChecker], [RaftHistoryChecker] and [RaftLivenessChecker] check it.
@NullMarked
package onsite.labs.rules.raft;

import org.jspecify.annotations.NullMarked;
