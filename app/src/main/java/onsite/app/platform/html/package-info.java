/// The pieces that pages are made of: escaped [Html], [Markdown], [Icons], tabs, the fields of a [Form], and diffs.
/// They know nothing about the database or the user.
@NullMarked
package onsite.app.platform.html;

import org.jspecify.annotations.NullMarked;
