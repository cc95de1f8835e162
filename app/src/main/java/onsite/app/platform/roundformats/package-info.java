/// The formats of mock rounds. A type of exercise returns its [RoundFormat] from `formats()`, and that's the only
/// registration: the Mock page's menu, the draw, the room, the score and MCP all ask [RoundFormats].
///
/// A format with an [InterviewScript] also gets an interviewer who answers questions, gives hints and probes.
@NullMarked
package onsite.app.platform.roundformats;

import org.jspecify.annotations.NullMarked;
