/// Threading katas: the candidate writes a class that several threads use at once.
///
/// In: katas from `content/threads`, and the submitted class. Out: a kata in the editor ([KataEditorAdapter]), and the
/// shortest interleaving that breaks the class ([InterleavingFigure]). The page shows it as a table
/// ([InterleavingTable]) that says what each thread holds ([SuspendedThreadState]).
@NullMarked
package onsite.app.exercises.concurrency;

import org.jspecify.annotations.NullMarked;
