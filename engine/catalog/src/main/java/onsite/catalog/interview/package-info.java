/// Reads `content/companies` and `content/interview`, and reports each error with its line and fix. An invalid file is
/// left out and never blocks the others.
///
/// Start with [InterviewContent].
@NullMarked
package onsite.catalog.interview;

import org.jspecify.annotations.NullMarked;
