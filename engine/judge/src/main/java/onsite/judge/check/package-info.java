/// Compares answers ([AnswerChecker]) outside the sandbox. Handles anything that a submission may return: null, a huge
/// or deeply nested value, the wrong type, or no value at all.
@NullMarked
package onsite.judge.check;

import org.jspecify.annotations.NullMarked;
