/// Gets a [onsite.app.platform.answers.Subject] its debrief: from the model in Setup, by copy and paste, or from a
/// friend. All of them get the same request. Afterward, the candidate can talk to a coach.
///
/// Start with [FeedbackService]. [ModelFeedback] runs the model in the background, [FeedbackView] is what every
/// debrief shows, and [FeedbackPages] has the routes. Nothing goes to a model without the candidate's yes.
@NullMarked
package onsite.app.interview.feedback;

import org.jspecify.annotations.NullMarked;
