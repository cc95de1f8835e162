/// The candidate's stories for behavioral rounds: writing them, finding gaps, and rehearsing them. [StoryTopics]
/// decides which principles and questions need a story; `onsite.career.story` gives feedback on one.
@NullMarked
package onsite.app.stories;

import org.jspecify.annotations.NullMarked;
