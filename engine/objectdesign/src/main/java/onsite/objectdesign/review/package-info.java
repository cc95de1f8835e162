/// Reviews the design of a candidate's classes by static analysis, reporting only what a colleague would comment on.
///
/// [DesignReview] takes source code and returns [DesignFlaw]s. It reads syntax trees, and never runs the code.
/// [JavaOutliner] and [SandboxedOutliner] turn Java, Python and Go into one [Outline], which the shared rules read. A
/// rule that needs javac's own trees implements [DesignReviewRule]. To add either, list it in [DesignReview].
/// `content/objects/README.md` lists the rules. A rule that isn't sure reports nothing: a false positive is a bug.
@NullMarked
package onsite.objectdesign.review;

import org.jspecify.annotations.NullMarked;
