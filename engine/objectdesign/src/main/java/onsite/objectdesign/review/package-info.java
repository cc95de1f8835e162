/// Reviews the design of a candidate's classes by static analysis, reporting only what a colleague would comment on.
///
/// [DesignReview] takes source code and returns [DesignFlaw]s. It reads the compiler's syntax trees, and never runs the
/// code. To add a check, write a class that implements [DesignReviewRule], and add it to [DesignReview].
/// `docs/design-review.md` lists the rules. A rule that isn't sure reports nothing: a false positive is a bug.
///
/// [JavaStatements] splits code into statements with the same parser, for counting how much of it a stage changed.
@NullMarked
package onsite.objectdesign.review;

import org.jspecify.annotations.NullMarked;
