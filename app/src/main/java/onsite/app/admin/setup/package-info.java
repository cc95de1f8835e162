/// The Setup page and `onsite doctor`, which show what's installed; also backup and export. [ModelDownloader]
/// downloads the models for `onsite models fetch` and Setup, where candidates also configure their own language model.
/// [SandboxPages] records the permission to run code without a sandbox, and [ServerUrlCommand] prints the server's URL
/// with its token.
@NullMarked
package onsite.app.admin.setup;

import org.jspecify.annotations.NullMarked;
