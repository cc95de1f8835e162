/// The kinds of mock round. A feature returns each [RoundKind] from `roundKinds()`, and that's the only registration:
/// the Mock page's menu, the draw, the runner, the debrief and MCP all ask [RoundKinds]. ARCHITECTURE.md shows how to
/// add one.
///
/// An [InterviewScript] has the prepared facts, hints and follow-ups of a kind's exercises. A [Workspace] is the
/// candidate's work on one of them, as the runner sees it.
@NullMarked
package onsite.app.platform.roundkinds;

import org.jspecify.annotations.NullMarked;
