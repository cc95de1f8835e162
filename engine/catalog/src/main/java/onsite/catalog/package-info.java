/// Loads the problems in `content/problems` and the decks in `content/cards`, and reports each error with its file,
/// line and fix. A broken problem never blocks the others, and no file can harm the loader.
///
/// Start with [ProblemCatalog], which reads a content folder with one [PackageReader] per problem.
/// [JsonSignatureValidator] and [InputNotation] define the format of inputs and answers, as JSON and as people write
/// them.
///
/// [LevelTaskReader] reads `content/levels`, where each level of a task is a problem, too.
///
/// Runs no code: `onsite.judge.tests` generates a problem's tests.
@NullMarked
package onsite.catalog;

import org.jspecify.annotations.NullMarked;
