/// The encodings and rules of released versions, which no other package knows.
///
/// [JudgementEncoding] converts between typed evidence and the JSON fields that hold it. The store reads every
/// judgement through it, so this package depends only on the engine.
///
/// [RuleVersion] has the rules that give an older round its result, once, after an upgrade or an import.
/// [TopicEncoding] reads the topics of older replies. `onsite.app.interview.compat` converts older conversations.
@NullMarked
package onsite.app.platform.compat;

import org.jspecify.annotations.NullMarked;
