/// One package for each type of exercise, with its pages, commands and reports. Its judge is a module in `engine`.
///
/// These packages use the platform, and not each other.
@NullMarked
package onsite.app.exercises;

import org.jspecify.annotations.NullMarked;
