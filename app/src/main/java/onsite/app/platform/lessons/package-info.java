/// The lessons and reference pages that other features link to. [LessonCatalog] finds the [Lesson] for an exercise.
/// Their pages are in `study`.
@NullMarked
package onsite.app.platform.lessons;

import org.jspecify.annotations.NullMarked;
