/// The members of each language's library, for the editor's suggestions.
///
/// In: the toolchains on this computer. Out: one table for each language, which [LibraryRoutes] serves to
/// `completion.js`. Members come from the toolchain, so the editor suggests nothing that the installed version
/// lacks. The table also has the [ProvidedNames], for `names.js`. No submitted code is involved.
@NullMarked
package onsite.app.exercises.coding.completion;

import org.jspecify.annotations.NullMarked;
