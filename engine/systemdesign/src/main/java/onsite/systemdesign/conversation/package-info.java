/// Answers the candidate's messages. [DesignPolicy] is this subject's part of the [onsite.interviewer.TurnLoop].
///
/// With a language model, [DesignTurns] builds the request, and [DesignListener] checks its notes. Without one,
/// [DesignMessage] interprets a message, [BuiltInListener] proposes notes, and [DesignReplies] answers by rule, with a
/// [DrawingCheck] and [DesignHints].
@NullMarked
package onsite.systemdesign.conversation;

import org.jspecify.annotations.NullMarked;
