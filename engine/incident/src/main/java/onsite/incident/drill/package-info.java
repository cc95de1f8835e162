/// The file format and data model of incident drills. Nothing here runs anything.
///
/// [onsite.incident.drill.DrillCatalog] loads `content/incidents`, and reports errors with line numbers. Start reading
/// at [onsite.incident.drill.Drill].
///
/// - An [onsite.incident.drill.OperatorAction] is something the on-call engineer can do, from the same list in every
///   drill.
/// - A [onsite.incident.drill.RequestStats] counts customer requests, and an [onsite.incident.drill.AlertRule] decides
///   when they trigger a page.
/// - Candidates pin [onsite.incident.drill.Evidence]. A [onsite.incident.drill.EvidencePattern] decides whether it
///   shows a signal.
/// - [onsite.incident.drill.ReleaseSources] applies a drill's edits to the shop's source.
@NullMarked
package onsite.incident.drill;

import org.jspecify.annotations.NullMarked;
