/// Sharing: a teacher reads a member's submission or round, and the two comment on its lines.
///
/// In: work that a member has shared, one piece at a time or by consenting for all assigned exercises. Out: one page,
/// `work.jte`, which shows both sides the same ([SharedWorkPages]), and lists of what each side hasn't read ([Inbox]).
///
/// [SharingRules] alone decides what a teacher may open, and [SharedWorkLoader] reads nothing without asking it. A
/// [Comment] is an entry in the member's journal, so it's exported and erased with the work that it's about.
///
/// To a teacher, private work looks like work that doesn't exist. Only a group's server has these pages.
@NullMarked
package onsite.app.group.sharing;

import org.jspecify.annotations.NullMarked;
