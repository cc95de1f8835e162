/// Imports what somebody solved on LeetCode or NeetCode. Start at [HistoryReader].
///
/// A reader for each layout finds the [Mention]s: [FolderLayout] for files, and [ProgressPageReader],
/// [ProblemTableReader] or [ProblemLineReader] for text. [ProblemMatcher] decides which problem each one means, or
/// asks.
/// [HistoryImport] describes what's new, and stores it. The judging queue then gets to the solutions behind live work.
/// Imported practice shapes the plan, but never counts as minutes, streaks, mistakes or readiness.
@NullMarked
package onsite.app.study.historyimport;

import org.jspecify.annotations.NullMarked;
