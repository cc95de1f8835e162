/// Measures how long people wait for Onsite in everyday use.
///
/// Built checkouts go in, and tables in Markdown come out. [Bench] picks the benchmark. In the main
/// one, [SideBySide] orders the measurements, and [Bar] has the goals. Every server gets a new data
/// folder and listens only on loopback.
@NullMarked
package onsite.bench;

import org.jspecify.annotations.NullMarked;
