/// The study guide: the topic map and "When to use which".
///
/// In: the guide's texts from `content/`, and which topics the candidate knows. Out: pages, and a graph of topic
/// prerequisites.
@NullMarked
package onsite.app.study.guide;

import org.jspecify.annotations.NullMarked;
