/// Converts mock rounds, and stores the results and conversations that versions before format 229 computed each time.
@NullMarked
package onsite.migrations.rounds;

import org.jspecify.annotations.NullMarked;
