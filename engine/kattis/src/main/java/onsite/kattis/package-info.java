/// Judges with unmodified problem packages in the Kattis format: `legacy`, `2023-07-draft` and `2025-09`. In: a folder,
/// and a submission that reads standard input. Out: a [KattisJudgement] with the scores of the test groups, or a report
/// on the whole package.
///
/// A package isn't a catalog exercise: it has no difficulty or signature, and plans ignore it. Its validators are
/// untrusted code, and run in the same sandbox as submissions. Unsupported features are reported in one sentence, never
/// silently skipped.
@NullMarked
package onsite.kattis;

import org.jspecify.annotations.NullMarked;
