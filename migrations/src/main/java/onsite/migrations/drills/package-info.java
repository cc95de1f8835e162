/// Converts the drills that were held as a conversation, with a scripted interviewer in place of a running shop.
///
/// Only the candidate's steps were stored, so [onsite.migrations.drills.DrillConversation] replays them against the
/// drill's file to get the replies.
@NullMarked
package onsite.migrations.drills;

import org.jspecify.annotations.NullMarked;
