/// Plain-text requests to a language model, and facts about stories. Knows nothing about HTTP or storage.
///
/// - [TutorRequest] is what the tutor asks, and [TutorTurn] reads the reply.
/// - [JsonReplies] finds the JSON in any model's reply, and [ChatModel] stands for the model.
/// - [Principles] says what a story has to show, and [Retelling] notices one that was told before.
@NullMarked
package onsite.rubrics;

import org.jspecify.annotations.NullMarked;
