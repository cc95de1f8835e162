/// Answers a candidate's questions about an exercise or a lesson, outside mock rounds.
///
/// In: a question, and its [TutorTopic]: the interviewer's brief, and the code in the editor or the text on the page.
/// Out: a stored [onsite.app.platform.registry.TutorExchange], which keeps what Onsite checked apart from a model's
/// words.
///
/// [TutorConversation] sends the interviewer's request with other instructions and with [CodeEvidence]. The reply comes
/// from the model in Setup, from `onsite mcp`, or by copy and paste ([TutorRoutes]). [ClaimCheck] runs the input that
/// it names, and [RepairCheck] proves the line that it blames. A reply with a false claim is never shown.
///
/// Pages load `panel.jte` when it's opened (`tutor.js`), and send messages as a mock round does (`talk.js`).
@NullMarked
package onsite.app.interview.tutor;

import org.jspecify.annotations.NullMarked;
