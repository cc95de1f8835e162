package onsite.objectdesign.review;

import java.util.List;

/// Finds one kind of design flaw. If in doubt, it reports nothing: a false positive is a bug.
@FunctionalInterface
interface DesignReviewRule {
    List<DesignFlaw> findings(ParsedProgram program);
}
