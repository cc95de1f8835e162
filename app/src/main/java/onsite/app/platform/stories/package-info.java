/// Shows the candidate's stories on other features' pages: [QuestionStoriesView] beside a question, and
/// [StoryFeedbackView] with what a story lacks.
@NullMarked
package onsite.app.platform.stories;

import org.jspecify.annotations.NullMarked;
