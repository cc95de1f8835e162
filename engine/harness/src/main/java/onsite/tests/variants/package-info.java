/// Transforms one large input into others of the same size that are hard in different ways: sorted, all equal, one long
/// chain, a star, and so on.
///
/// In: a scale family's input and the signature. Out: named [Variant]s, the most important first. They ignore the
/// problem's constraints, so the caller must drop those that `valid` rejects.
@NullMarked
package onsite.tests.variants;

import org.jspecify.annotations.NullMarked;
