/// A sample exercise type that Onsite doesn't ship. It shows that a new type takes one package and one registration,
/// `new ExerciseTypeFeature<>(new ToyType())`.
///
/// In: `toys/SLUG/toy.yaml` in the content folder. Out: exercises that you solve in the editor.
/// [ToyType] accepts any code that says hello, without running it.
@NullMarked
package onsite.app.toy;

import org.jspecify.annotations.NullMarked;
