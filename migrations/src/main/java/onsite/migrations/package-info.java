/// Converts the data of every earlier format to today's. Nothing else in Onsite knows an older format or rule.
///
/// In: a database, or an export that was loaded into one, and the [Exercises]. Out: the same database, converted in one
/// transaction. [Migrations] runs the SQL files under `db`, and [Format234], which rewrites the records and stores what
/// older rules said about finished rounds.
///
/// **A step that has shipped is frozen.** It reads and writes JSON of its own, and uses no class of the app. It does
/// call the engine, to read content and to add up points. If a change there would alter what it writes, move the old
/// code into this module. `ConversionTest` compares the output with a recording, and fails if you forget.
///
/// A step gives the same rows on every computer, so that two converted copies can exchange exports.
@NullMarked
package onsite.migrations;

import org.jspecify.annotations.NullMarked;
