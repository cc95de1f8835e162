/// C++ for coding problems.
@NullMarked
package onsite.workshop.cpp;

import org.jspecify.annotations.NullMarked;
