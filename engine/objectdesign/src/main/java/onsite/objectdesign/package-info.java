/// Object-oriented design exercises in stages: the interviewer changes the requirements, and the same code has to
/// handle them.
///
/// [ObjectDesignCatalog] loads them from `content/objects`, and [StageScenarioRunner] runs a candidate's classes
/// through scenarios. [ObjectDesignCheck] has the checks that `onsite content check` runs on a design. A design is
/// written in Java, and may have editions in Python and Go, which run the same scenarios. Knows nothing about HTTP, SQL
/// or users.
@NullMarked
package onsite.objectdesign;

import org.jspecify.annotations.NullMarked;
