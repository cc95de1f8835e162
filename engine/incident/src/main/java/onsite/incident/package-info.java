/// Incident drills: on-call exercises that inject a fault into a running web shop, record the candidate's response, and
/// grade it.
@NullMarked
package onsite.incident;

import org.jspecify.annotations.NullMarked;
