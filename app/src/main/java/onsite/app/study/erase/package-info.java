/// The Trash, and the pages that delete and erase a person's data.
///
/// [TrashPages] deletes, restores and erases one thing, or empties the Trash. [ErasePages] lists everything that can be
/// deleted, and erases all of it at once. [EraseWarning] says what an erasure does, also for `onsite import --erase`,
/// and [ErasableNames] what each thing is called. Other pages link here with [onsite.app.platform.web.TrashLink].
/// [onsite.app.platform.store.erasure.Trash] and [onsite.app.platform.store.erasure.ErasureLog] change the rows.
///
/// Refuses an import that wasn't undone.
@NullMarked
package onsite.app.study.erase;

import org.jspecify.annotations.NullMarked;
