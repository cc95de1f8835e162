/// Mock rounds and their interviewer, debriefs and the coach, the tutor, speech, and interviews over MCP.
@NullMarked
package onsite.app.interview;

import org.jspecify.annotations.NullMarked;
