/// What it takes to hold an interview. Nothing here interprets the candidate's sentences.
///
/// A language model gets a [DesignBriefing], and [RelayedNotes] checks what it passes on to the simulator. A guided
/// round has [DesignProbes]. Both give [DesignHints].
@NullMarked
package onsite.systemdesign.interviewing;

import org.jspecify.annotations.NullMarked;
