/// Text for people and programs, shared by pages, commands and the API. Doesn't depend on HTTP or SQL.
///
/// - Formats: sentences about complexity ([ComplexityDescriber]), and the JSON of a judgement ([JudgementJson]) or of
///   any other record ([RecordJson]). [Json] holds the shared mapper.
/// - The [Terminal], in 80 columns: results on stdout, progress on stderr, and colors only on a TTY. [ExitCode] has the
///   exit codes.
/// - A [RefusalException] declines what somebody asked for, with a sentence that says why. The web server turns it into
///   an error response, and a command prints its message.
@NullMarked
package onsite.app.platform.text;

import org.jspecify.annotations.NullMarked;
