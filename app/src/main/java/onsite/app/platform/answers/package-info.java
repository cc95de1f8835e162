/// The candidate's words, as any feature hands them to a reader: a [Subject], found through a [SubjectSource].
///
/// `onsite.app.interview.feedback` gets its debrief. `slot.jte` and `bar.jte` mark where a page offers the microphone.
@NullMarked
package onsite.app.platform.answers;

import org.jspecify.annotations.NullMarked;
