/// The Import page ([ImportPages]) and `onsite import` ([ImportCommand]): preview, questions, adding and undo.
///
/// [ImportInput] recognizes what somebody brought. `historyimport` reads lists and solved problems, `anki` reads cards,
/// `career.applications` reads job trackers, and [DrawingImport] drawings. A résumé or a question goes on to its own
/// page.
@NullMarked
package onsite.app.study.imports;

import org.jspecify.annotations.NullMarked;
