/// The steps that imports share: show what was understood and what will be lost, take corrections, and add.
///
/// A reader turns its input and the user's [ImportAnswers] into a [PendingImport]. Where it can't be sure, it asks an
/// [ImportQuestion], and leaves out whatever depends on a missing answer. After each answer, the input is read again,
/// so nothing is kept in between. [ImportDialog] does that in a terminal. A page also shows the input and its reading
/// [SideBySide]. [onsite.app.platform.store.export.ImportLog] undoes imports.
@NullMarked
package onsite.app.study.importpreview;

import org.jspecify.annotations.NullMarked;
