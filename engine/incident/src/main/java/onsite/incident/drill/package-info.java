/// The file format and data model of incident drills. Nothing here runs anything.
///
/// [onsite.incident.drill.Drills] loads `content/incidents`, and reports errors with line numbers. Start reading at
/// [onsite.incident.drill.Drill].
///
/// - An [onsite.incident.drill.Action] is something the on-call engineer can do, from the same list in every drill.
/// - A [onsite.incident.drill.Tally] counts customer requests, and an [onsite.incident.drill.Alert] decides when they
///   trigger a page.
/// - Candidates pin [onsite.incident.drill.Evidence]. A [onsite.incident.drill.Clue] decides whether it shows a signal.
/// - [onsite.incident.drill.Releases] applies a drill's edits to the shop's source.
@NullMarked
package onsite.incident.drill;

import org.jspecify.annotations.NullMarked;
