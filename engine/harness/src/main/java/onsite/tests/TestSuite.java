package onsite.tests;

/// What `Tests.java` implements.
///
/// Beside [#define] the class has
/// - `static void valid(…)`, whose parameters are those of the signature: calls [Values#require]
///   for each constraint. It guards custom input and every generated test. Onsite adds tests of its
///   own, so it has to reject every input that the statement excludes.
/// - `static void known(…)`, optional, with the parameters of `valid`: calls [Values#require] for
///   each limit of the known task, with a question such as "What if the list is empty?". A valid
///   test that it rejects can't change the verdict: code that fails it gets that follow-up.
/// - `static void check(…, expected, actual)`, for the checker `any-valid` only: calls
///   [Values#require] for each property of a right answer. `expected` is the reference's answer.
///
/// In all of them, `ListNode`, `TreeNode`, `GraphNode` and `RandomNode` are [ListValue],
/// [TreeValue], [GraphValue] and [RandomListValue]; for a class the only input is [Calls], and its
/// answers are `List<Object>`.
public interface TestSuite {
    void define(Suite suite);
}
