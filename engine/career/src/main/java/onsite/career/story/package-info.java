/// Stories for behavioral interviews: what to fix in one ([Feedback]), and which one to write next ([Coverage]).
///
/// In: the texts that a candidate typed, finished or not. Feedback omits any weakness that it can't detect reliably.
@NullMarked
package onsite.career.story;

import org.jspecify.annotations.NullMarked;
