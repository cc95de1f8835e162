/// Records one run of a submission step by step, for the debugger. [RecordingBuilder] applies the bounds and writes
/// the result, so a language's recorder only takes snapshots.
///
/// ## Snapshots
///
/// A harness that gets [onsite.harness.RequestFrame#RECORD] runs the test as usual. Before each line of the
/// submission, and when one of its functions returns, the harness sends a `step` line with a snapshot. It then marks
/// the submission's output with the number of steps so far, as it marks tests.
///
///     {"event": "line", "frames": [{"name": "swap", "line": 18, "vars": {"nums": {"ref": 2}, "a": 1}}],
///      "heap": {"2": {"type": "int[]", "kind": "list", "size": 3, "items": [1, 0, 0]}}}
///
/// - `event` is `line` if the innermost frame's line runs next, or `return`, with a `value` if there is one.
/// - `frames` starts with the outermost. `heap` has every object that they reach, by a number that never changes.
/// - A value is a JSON scalar, `{"ref": 2}`, or `{"text": "NaN"}` for what JavaScript would round or can't hold.
/// - An object's `kind` is `list`, `set` or `map`, with `size` and `items` (pairs in a map), or `object`, with
///   `fields`.
/// - A snapshot has at most 200 objects, 100 items of each, and 200 characters of a string.
///
/// A recorder never runs the submission's own code, such as its `toString`, and ignores other threads. A slow one
/// may end the recording early with the snapshot `{"full": true}`.
///
/// ## Recordings
///
///     {"version": 1, "cut": null, "steps": [{"event": "line", "line": 18, "depth": 2, "frames": {"1": …}, "heap": …}]}
///
/// A step has only the frames and objects that changed, with frames by their position. To replay it, lay them over the
/// state before, and keep the first `depth` frames. `printed` is the output since the step before. If the run threw,
/// the last step is a `throw`, whose `value` has the message as text. `cut` says why the recording ended early:
/// `steps`, `depth`, `size`, `time` or `crash`. `answer` is the test's answer as JSON text, if it has one.
@NullMarked
package onsite.runner.recording;

import org.jspecify.annotations.NullMarked;
