/// Each lab's rules: its workload, the faults to inject, and the invariants to check.
///
/// [AllRules] looks them up by the name of the lab's folder. [Checks], [Requests] and [Measurements] are shared by
/// several labs. To add a lab, read `content/labs/README.md`.
@NullMarked
package onsite.labs.rules;

import org.jspecify.annotations.NullMarked;
