/// SQL exercises on the page and in the terminal.
///
/// [SqlType] describes them. [SqlEditorAdapter] shows them in the editor, with a scratchpad, and [SqlCliAdapter] hands
/// them to the terminal commands. [ExhibitsFigure] shows the tables and plans of an example or a verdict.
@NullMarked
package onsite.app.exercises.sql;

import org.jspecify.annotations.NullMarked;
