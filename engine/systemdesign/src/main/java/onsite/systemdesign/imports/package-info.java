/// Turns drawings from other tools into parts, arrows and sticky notes of a design.
///
/// In: a draw.io or Excalidraw file or clipboard, or a Mermaid flowchart. Out: the design's new YAML, and sentences
/// about what was left out or assumed. Refuses every other format, and names it. It never loads or runs anything that
/// a drawing refers to.
///
/// [DrawingReader] recognizes the format. [DrawioParser] and [ExcalidrawParser] list the elements that
/// [FreeformDrawing] sorts and connects. That and [MermaidParser] return an [ImportedDrawing], which knows nothing
/// about systems. [DrawingImporter] writes it into a design: [BoxText] names a part and picks its kind, [ClientFinder]
/// finds the clients, and [CallGraph] the calls. [BoxReading] says what they took each box for.
@NullMarked
package onsite.systemdesign.imports;

import org.jspecify.annotations.NullMarked;
