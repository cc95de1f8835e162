/// Declines what somebody asked for, with a sentence that says why.
///
/// In: a [RefusalReason], a title and that sentence. Out: a [RefusalException]. The web server turns it into an error
/// response, and a command prints its message. Doesn't depend on HTTP or the terminal.
@NullMarked
package onsite.app.platform.refusal;

import org.jspecify.annotations.NullMarked;
