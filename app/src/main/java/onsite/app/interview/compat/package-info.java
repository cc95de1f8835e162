/// Converts the conversations of released versions, which stored decisions instead of words.
///
/// In: one exercise of a round. Out: its lines, to be stored once. [OldConversation] decides what needs converting, and
/// the other classes have the words of that time. They're frozen.
@NullMarked
package onsite.app.interview.compat;

import org.jspecify.annotations.NullMarked;
