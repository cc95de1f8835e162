/// Job application tracking: when to follow up ([FollowUpRules]), which email to write ([EmailWriter]), and the pass
/// rate of each stage ([StagePassRate]).
///
/// In: the change history of every application, and today's date.
@NullMarked
package onsite.career.application;

import org.jspecify.annotations.NullMarked;
