/// Imports what somebody solved on LeetCode or NeetCode. Start at [HistoryReader].
///
/// A reader for each layout finds the [Mention]s: [FolderLayout] for files, and [ProgressPageReader],
/// [BoardReader], [ProblemTableReader] or [ProblemLineReader] for text. [EntryParser] finds the name in a line or cell.
/// [ColumnMarks] and [LineMarks] find whatever could mean "solved", and [StatusQuestions] asks if that isn't clear.
/// [ProblemMatcher] decides which problem each one means, or asks, with the help of [OwnNumbering], [ParameterCheck]
/// and [NearestTitles]. [ProblemListReader] reads a list of problems to do in the same way.
/// [ListImport] adds such a list along with its marks. [HistoryRows] puts each line beside its reading.
/// [HistoryImport] describes what's new, and stores it. The judging queue then gets to the solutions behind live work.
/// Imported practice shapes the plan, but never counts as minutes, streaks, mistakes or readiness.
@NullMarked
package onsite.app.study.historyimport;

import org.jspecify.annotations.NullMarked;
