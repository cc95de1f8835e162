/// JavaScript and TypeScript for coding problems.
@NullMarked
package onsite.workshop.node;

import org.jspecify.annotations.NullMarked;
