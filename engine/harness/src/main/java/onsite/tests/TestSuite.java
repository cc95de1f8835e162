package onsite.tests;

/// The interface that a package's `Tests.java` implements.
///
/// Besides [#define], the class has
/// - `static void valid(…)`, with the signature's parameters: calls [Values#require] for each constraint. It guards
///   custom input and every generated test. Onsite adds its own tests, so it has to reject every input that the
///   statement excludes.
/// - `static void known(…)`, optional, with the parameters of `valid`: calls [Values#require] for each limit of the
///   problem's standard version, with a question such as "What if the list is empty?". A valid test that it rejects
///   can't change the verdict: code that fails it gets that follow-up.
/// - `static void check(…, expected, actual)`, for the checker `any-valid` only: calls [Values#require] for each
///   property of a correct answer. `expected` is the reference solution's answer.
///
/// In all of them, `ListNode`, `TreeNode`, `GraphNode` and `RandomNode` are [ListValue], [TreeValue], [GraphValue] and
/// [RandomListValue]; for a class the only input is [Calls], and its answers are `List<Object>`.
public interface TestSuite {
    void define(Suite suite);
}
