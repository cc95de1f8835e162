/// The Import page ([ImportPages]) and `onsite import` ([ImportCommand]): preview, questions, adding and undo.
///
/// [ImportKind] recognizes what somebody brought. `historyimport` reads solved problems, `anki` reads cards, and
/// `career.applications` reads job trackers.
@NullMarked
package onsite.app.study.imports;

import org.jspecify.annotations.NullMarked;
