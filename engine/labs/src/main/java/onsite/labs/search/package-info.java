/// Finds a story (test scenario) in which a program fails, and shrinks it.
///
/// In: the rules of a stage, and a program. [FailureSearch] tries stories, including [StoryMutator] of those that
/// exposed other programs' bugs and the [ProbeGenerator]'s for this program, and [StoryShrinker] minimizes the one that
/// fails. Both count stories and calls, never seconds, so a program gets the same result on any machine. Only one that
/// needs minutes gets no verdict.
@NullMarked
package onsite.labs.search;

import org.jspecify.annotations.NullMarked;
