/// Commands for content authors: create a problem, check exercises, and print a table of all problems.
///
/// In: folders of `content/`. Out: errors with file and line, or a skeleton for a new problem.
@NullMarked
package onsite.app.admin.authoring;

import org.jspecify.annotations.NullMarked;
