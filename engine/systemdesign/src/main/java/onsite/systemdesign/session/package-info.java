/// The state of one interview. It's event-sourced: [DesignEventReplayer] builds a [DesignSession] from its
/// [DesignEvent]s, and in a guided round, the [DesignInterviewer] comments on them.
///
/// A session has an [EstimateSheet], a [CurrentDesign], [DiveResults] and a [DesignTranscript]. [ModelResponses] knows
/// what a model has said, [DesignDiscussion] tracks what was open during each message, and [ReadBack] has the
/// candidate confirm the design.
@NullMarked
package onsite.systemdesign.session;

import org.jspecify.annotations.NullMarked;
