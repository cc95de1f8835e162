/// Stories for behavioral interviews: what to fix in one ([StoryFeedback]), and which one to write next
/// ([StoryTopicCoverage]).
///
/// In: the texts that a candidate typed, finished or not. Feedback omits any weakness that it can't detect reliably.
@NullMarked
package onsite.career.story;

import org.jspecify.annotations.NullMarked;
