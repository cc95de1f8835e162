/// Tests of what surrounds the program: the launcher, the scripts of `./check`, and the documentation.
@NullMarked
package onsite.app.repository;

import org.jspecify.annotations.NullMarked;
