/// A problem's editorial, with its drawings and solutions. Problems, tasks with levels and lessons all show it.
@NullMarked
package onsite.app.platform.editorial;

import org.jspecify.annotations.NullMarked;
