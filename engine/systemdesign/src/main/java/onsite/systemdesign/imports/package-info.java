/// Turns drawings from other tools into parts, arrows and sticky notes of a design.
///
/// In: an Excalidraw file or clipboard, or a Mermaid flowchart. Out: the design's new YAML, and a sentence about what
/// was left out. Refuses every other format, and names it.
///
/// [DrawingReader] recognizes the format. [MermaidParser] and [ExcalidrawParser] return an [ImportedDrawing], which
/// knows nothing about systems. [DrawingImporter] writes it into a design: [BoxText] names a part and picks its kind,
/// and [CallGraph] finds the clients and the calls.
@NullMarked
package onsite.systemdesign.imports;

import org.jspecify.annotations.NullMarked;
