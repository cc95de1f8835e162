/// The state of one interview. It's event-sourced: [DesignEventReplayer] builds a [DesignSession] from its
/// [DesignEvent]s,
/// and the [DesignInterviewer] comments on them.
///
/// A session has an [EstimateSheet], a [CurrentDesign], [DiveResults], the interviewer's [Observations] and a
/// [DesignTranscript]. [DesignDiscussion] tracks what each message was about, and [ReadBack] has the candidate confirm
/// the
/// design before it runs.
@NullMarked
package onsite.systemdesign.session;

import org.jspecify.annotations.NullMarked;
