/// Gets a round its grade and its debrief from one request. The model judges the words, and measurements set a ceiling.
///
/// Start with [DebriefRequest], which turns a [Round] into the request, and the reply into a [Debrief]. [QuoteCheck]
/// verifies its quotes, [GradingCheck] decides whether a model's grades count, and [Coach] talks about it afterward.
@NullMarked
package onsite.debrief;

import org.jspecify.annotations.NullMarked;
