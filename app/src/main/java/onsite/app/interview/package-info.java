/// Mock rounds and their interviewer, the readers of a candidate's words, speech, and interviews over MCP.
@NullMarked
package onsite.app.interview;

import org.jspecify.annotations.NullMarked;
