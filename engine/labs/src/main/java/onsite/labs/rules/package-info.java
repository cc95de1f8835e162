/// Each lab's rules: its workload, the faults to inject, and the invariants to check.
///
/// [RulesRegistry] looks them up by the name of the lab's folder. Each lab has a package below this one, and uses no
/// other lab's; `toolkit` has what they share. To add a lab, read `content/labs/README.md`.
@NullMarked
package onsite.labs.rules;

import org.jspecify.annotations.NullMarked;
