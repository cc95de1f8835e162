/// The rules and the messages of design interviews in released versions, which no other package knows.
///
/// [DesignRuleVersion] gives an older interview its result, once. [MatchedMessageReplies] works out the replies that
/// those versions didn't store. [EstimateGate] and [LiteralDrawings] replay their estimates and drawings.
@NullMarked
package onsite.systemdesign.compat;

import org.jspecify.annotations.NullMarked;
