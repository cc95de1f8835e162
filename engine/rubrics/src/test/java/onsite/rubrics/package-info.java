@NullMarked
package onsite.rubrics;

import org.jspecify.annotations.NullMarked;
