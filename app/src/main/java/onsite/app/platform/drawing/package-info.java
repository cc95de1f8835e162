/// The whiteboard, and diagrams rendered from text: arrays with pointers, grids, trees and graphs.
/// `content/problems/README.md` describes the syntax.
///
/// In: a few lines of an editorial. Out: shapes for `drawing.jte`, with a description for screen readers. Rejects text
/// that it can't draw, and names the part that's wrong.
///
/// [DesignCanvas] draws the text of a system design, and [ThroughputChart] one run of it. [CanvasShape] and
/// [CanvasFigure] decide how a part looks, [CanvasPlacement] where it goes, and [CanvasRouter] how arrows run.
/// [CanvasSpacing] makes room when it grows.
///
/// Only [LayeredGraphLayout] uses the layout library. It lays out any directed graph.
///
/// People draw a design on `whiteboard.jte`, and `whiteboard.js` turns their gestures into edits. [DiagramFormEdits]
/// applies one to the design's YAML, and refuses text that isn't YAML. [SettingValidator] checks what people type into
/// the settings. Nothing here stores the YAML: the page saves it as a draft. One edit imports a drawing, which
/// `onsite.systemdesign.imports` reads.
@NullMarked
package onsite.app.platform.drawing;

import org.jspecify.annotations.NullMarked;
