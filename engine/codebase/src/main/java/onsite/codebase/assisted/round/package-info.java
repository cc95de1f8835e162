/// One attempt at an assisted exercise.
///
/// In: its [AssistedEvent]s. Out: its state ([AssistedRound]) and its score ([AssistedScore]). [HiddenTestReplay] runs
/// the hidden tests on each change, and [ProposalDecision] judges what the candidate did with each proposal.
@NullMarked
package onsite.codebase.assisted.round;

import org.jspecify.annotations.NullMarked;
