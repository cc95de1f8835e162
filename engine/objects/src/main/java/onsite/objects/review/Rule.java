package onsite.objects.review;

import java.util.List;

/// Finds one kind of design flaw. If in doubt, it reports nothing: a false positive is a bug.
@FunctionalInterface
interface Rule {
    List<Finding> findings(ParsedProgram program);
}
