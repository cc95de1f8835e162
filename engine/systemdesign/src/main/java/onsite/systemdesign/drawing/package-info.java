/// Edits the YAML behind a whiteboard, and keeps its comments and its order. It accepts invalid designs, too.
///
/// [DiagramShapeExtractor] finds the boxes and arrows. [DiagramEditor] and [PartSettings] change them, and [PartType]
/// picks a kind from a name. [DiagramLayout] has the positions, which never count, and [DrawingAnnotations] the words
/// on
/// the drawing, which do. [DiagramCopier] pastes parts, and [DiagramMerge] undoes an edit.
@NullMarked
package onsite.systemdesign.drawing;

import org.jspecify.annotations.NullMarked;
