/// Imports what somebody solved on LeetCode, for `onsite import` and the page `/import/leetcode`.
///
/// [SolutionFolderReader] reads a folder, [SolveParser] finds the solves in files or a list, and [ProblemMatcher]
/// decides which problem a name means. [HistoryImport] describes what's new, and stores it once the user agrees.
/// Imported practice shapes the plan, but never counts as minutes, streaks, mistakes or readiness.
@NullMarked
package onsite.app.leetcode;

import org.jspecify.annotations.NullMarked;
