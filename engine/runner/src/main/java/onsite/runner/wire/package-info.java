/// The format in which a harness gets its tests and gives its answers. It's the same for every
/// language, and leaves a harness as little to do as possible: level order, cycles, copies and
/// prefixes are handled here. [InputEncoder] turns a test's JSON into a frame, and [AnswerDecoder]
/// turns a harness's answer into JSON, or says why it has the wrong shape.
///
/// ## Tests
///
/// After its header lines, a harness reads frames: a kind (see [onsite.harness.RequestFrame]), a length in
/// bytes, and that many bytes. All numbers are little-endian, and have 32 bits unless noted.
///
/// Values come in columns, as in Apache Arrow, so that a harness copies them in bulk. A column of
/// `n` values is:
///
/// - `int`, `boolean`: `n` numbers. `long`, `double`: `n` numbers of 64 bits.
/// - `string`: `n` lengths in bytes, then all UTF-8 bytes, padded to a multiple of four.
/// - `T[]`, `list<T>`: `n` lengths, then one column of all elements.
/// - nodes: a column of `int[]` with the values of each structure's nodes, then one with their
///   links. See [NodeTable].
///
/// A function's test has a column of one value for each parameter. A class's test has the same for
/// its constructor, and one `int[]` with the number of each call's method. Then, for each method,
/// it has the number of its calls, and a column of that length for each parameter.
///
/// ## Answers
///
/// A harness writes a line for each test: the nonce, a kind, the call's CPU time in nanoseconds,
/// and a payload. `onsite.harness.RunSession` lists the kinds.
///
/// An answer is compact JSON, because most answers are then checked by comparing bytes. It's the
/// result, or the argument that the function changes. For a prefix or a copy, it's both:
/// `[result,argument]`. For a class, it's the list of results.
///
/// Nodes are written as a table, `{"TreeNode":[values],"links":[…]}`, and no nodes as `[]`. For a
/// copy, `"given"` lists the nodes that came from the input. Otherwise, a `ListNode` without a
/// cycle may be written as the list of its values.
@NullMarked
package onsite.runner.wire;

import org.jspecify.annotations.NullMarked;
