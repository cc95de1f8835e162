/// The whiteboard on which people draw a system design: in an interview, in the simulator, and with a friend.
///
/// In: a design's YAML, and one edit as form fields. Out: the new YAML, and the board that shows it. Refuses to
/// edit text that isn't YAML.
///
/// [DiagramFormEdits] applies an edit. `whiteboard.jte` shows the board, and `whiteboard.js` turns gestures into
/// edits. [SettingValidator] checks what people type into the settings. Nothing here stores the YAML: the page saves it
/// as a draft. One edit imports a drawing, which `onsite.systemdesign.imports` reads.
@NullMarked
package onsite.app.platform.whiteboard;

import org.jspecify.annotations.NullMarked;
