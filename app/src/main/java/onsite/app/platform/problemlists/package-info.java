/// Lists of coding problems.
///
/// [CuratedProblemList] defines lists such as Blind 75. [FilteredProblemList] applies a query to one, and
/// [RandomProblemPicker] draws from the result.
@NullMarked
package onsite.app.platform.problemlists;

import org.jspecify.annotations.NullMarked;
