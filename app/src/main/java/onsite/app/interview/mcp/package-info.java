/// Lets the assistant that people already use hold an interview, through the Model Context Protocol.
///
/// `onsite mcp` ([McpCommand]) speaks the protocol on standard input and output, with the official SDK.
/// [InterviewTools] declares the tools, and [RemoteInterview] carries them out: it posts the same forms to the running
/// server as a browser does, so a round has the same rules either way. On the server, [BriefingRoutes] describes a
/// round ([RoundBriefer]) as text, hands out the request for its debrief, and takes the reply. [ToolCalls] hands out
/// results that are too slow or too long for an app.
///
/// The assistant sees what the candidate sees, and the interviewer's brief. It has no reference code. It gets one
/// try at a debrief, and its grade only counts if it passes the check. A group's server refuses these routes.
@NullMarked
package onsite.app.interview.mcp;

import org.jspecify.annotations.NullMarked;
