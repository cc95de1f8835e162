/// The Setup page and `onsite doctor`, which show what's installed; also backup, export and import. [ModelDownloader]
/// downloads the models for `onsite models fetch` and Setup, where candidates also configure their own language model.
/// [SandboxPages] records the permission to run code without a sandbox, and [ServerUrlCommand] prints the server's URL
/// with its token.
///
/// [ImportPages] and [ImportCommand] share one flow: [ImportKind] recognizes the input or asks, a
/// [onsite.app.platform.importing.PendingImport] previews it and then adds it, and
/// [onsite.app.platform.store.ImportLog] keeps a receipt for the undo. Applications have a preview of their own.
@NullMarked
package onsite.app.platform.setup;

import org.jspecify.annotations.NullMarked;
