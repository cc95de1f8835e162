/// Reads metadata that spans problems: the topic roadmap, how many problems the interview guide recommends, which
/// topics companies ask about, and which problems cover the guide's algorithms.
///
/// Rejects unknown problems and topics, and a roadmap with a cycle.
@NullMarked
package onsite.catalog.guide;

import org.jspecify.annotations.NullMarked;
