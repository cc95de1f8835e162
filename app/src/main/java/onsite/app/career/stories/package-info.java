/// The candidate's stories for behavioral rounds: writing them, finding gaps, and rehearsing them. [StoryTopics]
/// decides which principles and questions need a story; `onsite.career.story` points out what to fix in one.
///
/// Only a reader can call a story good: [StorySubjects] offers each to one, and [TopicStatus] says what its debrief
/// means for a topic.
@NullMarked
package onsite.app.career.stories;

import org.jspecify.annotations.NullMarked;
